export { runHere } from '../../../../../checker/commands/cli/node.ts';
