import { type LogMapping, logOf } from '../checker/index.ts';
import { depots } from '../models/depot.ts';
import { depotSpec } from '../specs/depot.ts';

/** A line of the depot's log: `ann 3 brings [{"kind":"parcel",…}] away → waiting`, as JSON after the time. */
interface Line {
  readonly time: number;
  readonly who: string;
  readonly did?: string;
  readonly got?: object;
  readonly up?: true;
  readonly sent?: readonly object[];
  readonly before?: object;
  readonly after?: object;
}

export const depotLog: LogMapping = logOf(depots, depotSpec, {
  set: { carriers: 2 },
  names: { depot: ['shop'], carrier: ['ann', 'bob'] },
  state: { depot: (parcels) => ({ parcels: parcels.size }), carrier: (at) => ({ at }) },
  message: (message, { from, to }) => ({ ...message, from, to }),
  parse: (text: string): Line => {
    const [, time, json = ''] = /^(\d+) (.*)$/.exec(text) ?? [];
    return { ...JSON.parse(json), time: Number(time) };
  },
  line: ({ who, did, got, up, sent, before, after }: Line) =>
    who === 'timekeeper'
      ? undefined
      : [{ process: who, before, act: did, receives: got, restarts: up, sends: sent, after }],
  write: ({ process, act, receives, restarts, sends, before, after }) =>
    `1 ${JSON.stringify({ who: process, did: act, got: receives, up: restarts || undefined, sent: sends, before, after })}`,
  order: ({ time }) => time,
  unlogged: ['thanks'],
});
