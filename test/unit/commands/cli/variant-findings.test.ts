import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  eventually,
  rulebook,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand } from './fake-io.ts';

const rules = rulebook({ wins: (): boolean => true });
const model = system({
  name: 'undecided-variant',
  rules,
  define: () =>
    behaviour(
      { term: 0, leads: false },
      { stand: ({ term, leads }) => !leads && { term: term + 1, leads: rules.wins() } },
    ),
});

const undecidedVariant = spec(model, {
  about: 'a planted livelock runs into the bound on terms',
  bounds: { maxTerm: atMostOverall(3, ({ term }) => term) },
  properties: [eventually('it leads', ({ leads }) => leads, { fairness: weak('stand') })],
  variants: { bug: { set: { wins: false }, violates: 'it leads' } },
});

test('a variant that a complete search leaves undecided is not caught', async () => {
  const { code, text } = await checkCommand(undecidedVariant, '--strict');
  expect(code).toBe(1);
  expect(text).toContain(
    '[variant-not-caught: bug] The variant bug must violate "it leads", but within these bounds a complete search leaves that undecided.',
  );
  expect(text).toContain('1 planted bug was not caught');
  expect(text).not.toContain('for a full check');
});

test('the warning can be accepted, and the status stays undecided', async () => {
  const accepting = { ...undecidedVariant, accept: { 'variant-not-caught: bug': 'a test' } };
  const { code, out } = await checkCommand(accepting, '--strict', '--format', 'json');
  expect(code).toBe(0);
  expect(JSON.parse(out).variants).toMatchObject([{ status: 'undecided', isUndecidable: true }]);
});
