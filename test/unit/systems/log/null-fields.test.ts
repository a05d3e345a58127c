import { expect, test } from 'vitest';
import '../../../../checker/commands/library/vitest.ts';
import { logOf, spec, vocabulary } from '../../../../checker/index.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';

type Ping = { readonly kind: 'ping'; readonly reason?: string };
const { role, protocol, step, send } = vocabulary<Ping, 'lamp'>();
const lamp = role<boolean>({
  initial: () => false,
  actions: {
    flip: (on) => step(!on),
    call: (on, { self }) => step(on, send(self, { kind: 'ping' })),
  },
  on: { ping: (on) => step(on) },
});
const lamps = protocol({ name: 'lamps', roles: () => ({ lamp: { count: 1, role: lamp } }) });
const lampsSpec = spec(lamps, { about: 'a lamp', properties: [] });
const parts = { state: { lamp: (on: boolean) => ({ on }) }, message: (one: Ping) => one };
const asWritten = logOf(lamps, lampsSpec, parts);

const NULLS = {
  process: 'lamp',
  before: null,
  act: null,
  input: null,
  receives: null,
  restarts: null,
  sends: null,
  after: null,
};
const PING = { kind: 'ping', reason: null };
const LOG = [
  { ...NULLS, act: 'flip', after: { on: true } },
  { ...NULLS, act: 'call', sends: PING },
  { ...NULLS, receives: PING },
  NULLS,
];

test('a field of a line or of a message that is null is absent', () => {
  expect(validateLog(asWritten, LOG).result).toMatchObject({ matched: 4, mismatches: [] });
});

test('a line that is mapped to null is skipped', () => {
  expect(validateLog(asWritten, [null, ...LOG]).result).toMatchObject({ skipped: 1 });
});

test('null in a state is a value, so a field that was lost is a difference', () => {
  const { mismatches } = validateLog(asWritten, [{ ...LOG[0], after: { on: null } }]).result;
  expect(mismatches).toMatchObject([{ line: 1, kind: 'state-after' }]);
});

test('if the mapping itself fails, the error names the fields that are null', () => {
  const mapping = logOf(lamps, lampsSpec, {
    ...parts,
    line: ({ sent = [] }: { sent?: Ping[] }) => ({ process: 'lamp', sends: [...sent] }),
  });
  expect(() => validateLog(mapping, [{ sent: null }])).toThrow('This line has null in sent.');
});

test('a mapping may pass on the null fields of a line', () => {
  const mapping = logOf(lamps, lampsSpec, {
    ...parts,
    line: ({ did, got, on }: { did?: string; got?: Ping; on: boolean }) => ({
      process: 'lamp',
      act: did,
      receives: got,
      after: { on },
    }),
  });
  expect('{"did":"flip","got":null,"on":true}\n').toBeARunOf(mapping);
});

test('a log in a string may have any line ends', () => {
  expect(LOG.map((line) => JSON.stringify(line)).join('\r')).toBeARunOf(asWritten);
});
