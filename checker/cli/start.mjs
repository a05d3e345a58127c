// Forwards to the launcher of TypeScript programs. The npm scripts in clones of earlier releases name this path.
import '../commands/cli/start.mjs';
