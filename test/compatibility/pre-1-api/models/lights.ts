import { Map } from 'immutable';
import { behaviour, forEach, type ProcessId, processes, system } from '../checker/index.ts';

export interface Lights {
  readonly on: Map<ProcessId, boolean>;
}

const lamps = processes('lamp', 2);

export const lights = system({
  name: 'lights',
  parameters: { stuck: false },
  define: ({ stuck }) =>
    behaviour<Lights>(
      { on: Map(lamps.map((lamp) => [lamp, false])) },
      {
        toggle: forEach(
          lamps,
          ({ on }, lamp) => !(stuck && !on.get(lamp)) && { on: on.update(lamp, (lit) => !lit) },
        ),
      },
      { symmetric: [lamps] },
    ),
});

/** How many lights are on. */
export const number = system({
  name: 'number',
  define: () =>
    behaviour<{ readonly lit: number }>(
      { lit: 0 },
      {
        more: ({ lit }) => lit < 2 && { lit: lit + 1 },
        less: ({ lit }) => lit > 0 && { lit: lit - 1 },
      },
    ),
});
