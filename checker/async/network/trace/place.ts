/** Names a place in a trace. On a network the packages are being checked too, so their lines count. */

import { formatLocation } from '../../../language/findings/source-location.ts';
import { innermostCall } from '../../../language/findings/stack.ts';

interface Place {
  readonly text: string;
  readonly isInPackage: boolean;
}

/** The innermost call in a stack that lies outside Holds and Node.js. */
export function placeOf(stack: unknown): Place | undefined {
  const call = innermostCall(stack);
  if (call === undefined) return undefined;
  if (!('file' in call))
    return { text: `${call.name ?? 'a function'} of a package without sources`, isInPackage: true };
  const file = call.file.replace(/^.*node_modules\//, '');
  return { text: formatLocation({ file, line: call.line }), isInPackage: file !== call.file };
}
