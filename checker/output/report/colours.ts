import picocolors from 'picocolors';

/** Functions that add ANSI colours to a report's strings, or return them unchanged if the output is not a terminal. */
export type Colours = ReturnType<typeof picocolors.createColors>;

export const createColours = (isTerminal: boolean): Colours => picocolors.createColors(isTerminal);
