import { expect, test } from 'vitest';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import type { RecordedCall } from '../../../../checker/systems/histories/recorded-call.ts';
import { object } from './example.ts';
import { recordedRegister, some } from './recorded-register.ts';

test('one wrong response in a long history is found, although the linearizations before it exceed the state limit', () => {
  const history = recordedRegister(20_000);
  const isRead = ({ call }: RecordedCall) => call.kind === 'read';
  const old = history.find((one, at) => at > 11_000 && isRead(one));
  const wrong = history.findIndex((one, at) => at > 12_000 && isRead(one));
  history[wrong] = { ...history[wrong]!, answer: old?.answer };
  // Some writes were not answered.
  for (let at = 0; at < wrong; at += 700) {
    const { client, call, from } = history[at]!;
    if (call.kind === 'write') history[at] = { client, call, from };
  }
  const { outcome, contradiction } = checkHistory(history, some(object), {
    limits: { states: 100_000 },
  });
  expect({ outcome, answers: contradiction.length }).toEqual({ outcome: 'violated', answers: 2 });
  expect(contradiction).toContainEqual(history[wrong]);
});
