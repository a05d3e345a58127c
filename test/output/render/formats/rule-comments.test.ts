import { expect, test } from 'vitest';
import { run } from '../../../commands/cli/fake-io.ts';
import { ticketSpec } from '../../../commands/cli/tickets.ts';

const model = `
const rules = rulebook({
  /** Not what is overruled. */
  isPolite: (sold: number) => sold >= 0,
  /**
   * The office
   * has one ticket.
   */
  isFree: (_sold: number, ticket: Ticket) => true,
});

/** No rule. */
const isFree = false;
`;

test('a counterexample quotes the rules that its variant breaks, and replays', async () => {
  const specs = [{ ...ticketSpec, file: 'specs/tickets.ts' }];
  const files = new Map([
    ['specs/tickets.ts', "import { tickets } from '../models/tickets.ts';"],
    ['models/tickets.ts', model],
  ]);
  const { out } = await run('check tickets --variant sells-twice'.split(' '), specs, { files });
  expect(out).toContain(`tickets, variant sells-twice: 6 steps
  This variant breaks the rule isFree in step 5. Correct rule: isFree: The office has one ticket.
`);
  const file = 'counterexamples/tickets/sells-twice.json';
  expect((await run(['replay', file], specs, { files })).out).toContain('confirmed');
});
