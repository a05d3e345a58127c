import fc from 'fast-check';
import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { FAULTS, NO_FAULTS } from '../../../../../checker/language/spec/faults.ts';
import { FaultStates } from '../../../../../checker/search/fast-engine/protocol-state/fault-states.ts';
import { leasesSpec } from '../../semantics/leases.ts';

const configuration = configure(leasesSpec, { set: { clients: 3 } });
const { model, environment } = configuration;
if (model.kind !== 'protocol') throw new TypeError('leases are a protocol');
const budget = { ...NO_FAULTS, partition: 1, byzantine: 2, loss: 1 };
const faultStates = new FaultStates(model, { ...environment, budget });
const { corrupt, forge } = faultStates.changes;
const processes = [...model.processes.keys()];

/** The content of a fault state; `from` has the senders that are cut off from each process, as bits. */
interface Faults {
  readonly loss: number;
  readonly partition: number;
  readonly byzantine: readonly number[];
  readonly from: readonly number[];
}
const NONE: Faults = { loss: 0, partition: 0, byzantine: [], from: processes.map(() => 0) };

type Next = readonly [id: number, faults: Faults];

/** Every possible change of a fault state. */
const changesOf = ([id, faults]: Next): readonly Next[] =>
  [
    [faultStates.after(FAULTS.indexOf('loss'), id), { ...faults, loss: faults.loss + 1 }] as const,
    ...processes.map((process): Next => {
      const byzantine = [...new Set([...faults.byzantine, process])].sort();
      return [faultStates.after(corrupt + process, id), { ...faults, byzantine }];
    }),
    ...faultStates.partitionSteps(id).map(({ to, partition }): Next => {
      const times = faults.partition + (partition === undefined ? 0 : 1);
      return [to, { ...faults, partition: times, from: partition?.from ?? NONE.from }];
    }),
  ].filter(([next]) => next >= 0);

function expectFaults([id, { loss, partition, byzantine, from }]: Next): void {
  const counts = { ...NO_FAULTS, loss, partition, byzantine: byzantine.length };
  expect(faultStates.countsOf(id)).toEqual(counts);
  for (const fault of FAULTS) expect(counts[fault]).toBeLessThanOrEqual(budget[fault]);
  for (const process of processes) {
    expect(faultStates.after(forge + process, id) === id).toBe(byzantine.includes(process));
    expect(faultStates.blockedSenders(id, process)).toBe(from[process]);
    for (const sender of processes) {
      const isCut = (from[process]! & (1 << sender)) !== 0;
      const delivery = faultStates.linkChange(sender, process);
      expect(faultStates.after(delivery, id)).toBe(isCut ? -1 : id);
    }
  }
}

test('a fault state has the counts, cut links and Byzantine processes of the changes before it', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(), { maxLength: 12 }), (choices) => {
      let state: Next = [0, NONE];
      for (const choice of choices) {
        const changes = changesOf(state);
        state = changes[choice % changes.length] ?? state;
        expectFaults(state);
      }
    }),
  );
});
