import fc from 'fast-check';
import { SEED } from './samples.ts';

fc.configureGlobal({ seed: SEED });
