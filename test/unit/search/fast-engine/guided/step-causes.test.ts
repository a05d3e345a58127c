import { expect, test } from 'vitest';
import { StepCauses } from '../../../../../checker/search/fast-engine/guided/step-causes.ts';
import { StepLabels } from '../../../../../checker/search/fast-engine/steps/step-labels.ts';
import type { Transition } from '../../../../../checker/search/semantics/transition.ts';

test.each<[Transition, string, readonly string[]]>([
  [{ kind: 'timer', process: 'a', timer: 'election' }, 'spontaneous', ['a']],
  [
    { kind: 'deliver', process: 'a', from: 'b', message: { kind: 'vote' } },
    'consequence',
    ['a', 'b'],
  ],
  [{ kind: 'crash', process: 'c' }, 'crash', ['c']],
  [{ kind: 'tick' }, 'consequence', []],
])('the cause of %j is "%s", and it involves %j', (transition, cause, involved) => {
  const labels = new StepLabels();
  const label = labels.add(transition.kind, () => transition);
  const causes = new StepCauses(labels);
  expect(causes.causeOf(label)).toBe(cause);
  expect(['a', 'b', 'c'].filter((id) => causes.involves(label, id))).toEqual(involved);
});
