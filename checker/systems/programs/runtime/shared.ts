export { builtIn, shared } from '../../../language/sources/shared.ts';
