/** Positions in the user's source, to which errors and warnings point. */

/** A line of the user's source. The path is relative to the working directory, with forward slashes. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

/** A call on the stack that lies in the user's source. */
export interface StackFrame extends SourceLocation {
  /** The name of the function, if it has one. */
  readonly name?: string;
}

/** Formats a frame as a stack trace does: `at loadOf (models/lift.ts:4)`. */
export const formatFrame = (frame: StackFrame): string =>
  frame.name === undefined
    ? `at ${formatLocation(frame)}`
    : `at ${frame.name} (${formatLocation(frame)})`;

/** Formats a location as editors and terminals link it: `models/raft.ts:136`. */
export const formatLocation = ({ file, line }: SourceLocation): string => `${file}:${line}`;
