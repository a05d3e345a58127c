/** Re-exports the entry point of the command line, because programs written for the first release import it from this path. */
export { runHere } from '../commands/cli/node.ts';
