import { Set } from 'immutable';
import {
  behaviour,
  invariant,
  type ProcessId,
  processes,
  spec,
  system,
} from '../../../../checker/index.ts';

const [client] = processes('client', 1);
const model = system({
  name: 'set-of-records',
  define: () =>
    behaviour(
      { pending: Set<{ by: ProcessId }>() },
      { timeOut: ({ pending }) => pending.isEmpty() && { pending: pending.add({ by: client! }) } },
    ),
});
export const requests = spec(model, {
  about: 'requests in flight',
  properties: [invariant('few', ({ pending }) => pending.size < 2)],
});
