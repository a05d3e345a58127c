// Forwards to the command line. The npm scripts in clones of earlier releases name this path.
import '../commands/cli/holds.mjs';
