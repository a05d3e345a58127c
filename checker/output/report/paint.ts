import picocolors from 'picocolors';

/** Functions that add ANSI colours to a report's strings, or return them unchanged if the output is not a terminal. */
export type Paint = ReturnType<typeof picocolors.createColors>;

export const paintFor = (isTerminal: boolean): Paint => picocolors.createColors(isTerminal);
