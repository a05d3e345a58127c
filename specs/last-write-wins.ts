import {
  because,
  eachStep,
  invariant,
  messagesInFlight,
  reachableStep,
  type Spec,
  spec,
} from '../checker/index.ts';
import { lastWriteWins, Time } from '../models/last-write-wins.ts';

export const lastWriteWinsSpec: Spec = spec(lastWriteWins, {
  about: 'last-write-wins with hybrid logical clocks never loses a later write (Kulkarni et al.)',
  section: '6. Replication and consistency',
  labels: { 'when all messages have arrived, all replicas have the same value': 'Convergence' },
  normalRun: 'two values are written, one after the other',
  properties: [
    invariant(
      'when all messages have arrived, every replica has the last write',
      ({ client, replica }, { inFlight }) => {
        if (!inFlight.isEmpty() || client.size > 1) return true;
        const last = client.first()?.value;
        const stale = replica.findEntry(({ value }) => value !== last);
        return stale === undefined || because(`${stale[0]} has ${stale[1].value}, not ${last}`);
      },
    ),
    invariant(
      'when all messages have arrived, all replicas have the same value',
      ({ replica }, { inFlight }) =>
        !inFlight.isEmpty() || replica.map(({ value }) => value).toSet().size === 1,
    ),

    reachableStep(
      'two values are written, one after the other',
      eachStep(
        'client',
        (before, after) => before.known !== Time.none && after.known > before.known,
      ),
    ),
  ],
  bounds: { inFlight: messagesInFlight(3) },
  drift: 1,
  rising: { time: 3 },
  scopes: {
    'one write after the other': {},
    'two clients write at once': { clients: 2, drift: 0, timeSpread: 1 },
  },
  variants: {
    'by-the-clock-alone': {
      set: { isBehind: false },
      violates: 'when all messages have arrived, every replica has the last write',
    },
    'takes-a-clock-that-is-behind': {
      set: { isBehind: (now, known) => now === known },
      violates: 'when all messages have arrived, every replica has the last write',
    },
    'last-to-arrive-wins': {
      set: { wins: true },
      violates: 'when all messages have arrived, every replica has the last write',
    },
  },
});
