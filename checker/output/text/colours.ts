import picocolors from 'picocolors';

/** Functions that add ANSI colours to a report's strings, or return them unchanged. */
export type Colours = ReturnType<typeof picocolors.createColors>;

export const createColours = (isEnabled: boolean): Colours => picocolors.createColors(isEnabled);

interface Destination {
  readonly isTerminal: boolean;
  readonly hasColours?: boolean | undefined;
}

export const coloursFor = ({ isTerminal, hasColours = isTerminal }: Destination): Colours =>
  createColours(hasColours);

/** Whether the environment turns colours on or off; undefined if it does neither. `FORCE_COLOR` wins, as in Node.js. */
export function colourPreference({
  FORCE_COLOR,
  NO_COLOR,
}: Readonly<Record<string, string | undefined>>): boolean | undefined {
  if (FORCE_COLOR) return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return NO_COLOR ? false : undefined;
}
