import { expect, test } from 'vitest';
import { toAnnotations, toSummary } from '../../../../checker/output/ci/github.ts';
import type { Suite } from '../../../../checker/output/ci/suite.ts';
import { golden } from '../render/formats/committed.ts';
import { suites } from './suites.ts';

const exclusion = golden('lock-server');

const suite: Suite = {
  name: 'lock-server',
  verdict: 'VIOLATED',
  ...{ seconds: 0.5, states: 1234, locator: undefined },
  cases: [
    {
      name: 'two, never: 100 %',
      state: 'failed',
      message: 'both are inside\nat once, 100 %',
      trace: exclusion,
      location: { file: 'specs/lock.ts', line: 7 },
    },
    { name: 'in the end', state: 'undecided', message: 'a limit came first', location: undefined },
    { name: 'holds', state: 'passed', message: '', location: undefined },
  ],
};

test('annotations', () => {
  const open = { ...suite, cases: suite.cases.slice(1) };
  expect(toAnnotations([suite, open])).toMatchInlineSnapshot(`
    "::error file=specs/lock.ts,line=7,title=lock-server%3A two%2C never%3A 100 %25::both are inside%0Aat once, 100 %25
    ::warning title=lock-server%3A in the end::a limit came first
    "
  `);
});

test('the last annotation that GitHub shows counts the others', () => {
  const lines = (failures: number) =>
    toAnnotations(Array.from({ length: failures }, () => suite)).split('\n');
  expect(lines(10).join()).not.toContain('title=Holds::');
  expect(lines(12)[9]).toBe("::error title=Holds::3 more annotations are in this step's log.");
  expect(lines(12).filter((line) => line !== '')).toHaveLength(13);
});

test('the summary of a job', () => {
  expect(toSummary([suite])).toMatchInlineSnapshot(`
    "### VIOLATED lock-server

    1,234 states, 0.50 s

    - ❌ two, never: 100 %<br>both are inside<br>at once, 100 %
    - ❔ in the end<br>a limit came first
    - ✅ holds

    \`\`\`mermaid
    sequenceDiagram
      participant p0 as server
      participant p1 as client-1
      participant p2 as client-2
      Note over p0,p2: lock-server, variant grants at once: 6 steps
      Note over p1: 1. ask<br/>at idle → waiting
      p1->>p0: 2. acquire
      Note over p0: queue + [client-1]<br/>token 0 → 1
      p0->>p1: 3. granted {token 1}
      Note over p1: at waiting → inside<br/>token 0 → 1<br/>updates history
      Note over p2: 4. ask<br/>at idle → waiting
      p2->>p0: 5. acquire
      Note over p0: queue + [client-2]<br/>token 1 → 2
      p0->>p2: 6. granted {token 2}
      Note over p2: at waiting → inside<br/>token 0 → 2<br/>updates history
      Note over p0,p2: Violated: two clients are never inside at once<br/>client-1 {at inside} and client-2 {at inside}
    \`\`\`

    <details><summary>Steps</summary>

    \`\`\`text
    lock-server, variant grants at once: 6 steps
      This variant sets grantsAtOnce to true instead of false.

       1  client-1  ask: at idle → waiting
       2  server    receives acquire from client-1: queue + [client-1], token 0 → 1
       3  client-1  receives granted {token 1} from server
                    at waiting → inside, token 0 → 1, updates history
       4  client-2  ask: at idle → waiting
       5  server    receives acquire from client-2: queue + [client-2], token 1 → 2
       6  client-2  receives granted {token 2} from server
                    at waiting → inside, token 0 → 2, updates history

    Violated: two clients are never inside at once
      client-1 {at inside} and client-2 {at inside}
    \`\`\`

    </details>
    "
  `);
});

test('every committed counterexample is a valid annotation', () => {
  const lines = suites.map((one) => toAnnotations([one]).trimEnd());
  expect(lines.length).toBe(suites.length);
  expect(
    lines.filter((line) => !/^::error file=[^,:]+,(line=\d+,)?title=[^,:]+::./.test(line)),
  ).toEqual([]);
});

test('a summary that is too long for GitHub is shortened, counterexamples first', () => {
  const all = Array.from({ length: 40 }, () => suite);
  const whole = toSummary([suite]);
  const summary = toSummary(all, 10 * whole.length);
  expect(new TextEncoder().encode(summary).length).toBeLessThanOrEqual(10 * whole.length);
  expect(summary.match(/^### VIOLATED/gm)?.length).toBeGreaterThan(10);
  expect(summary.match(/^```mermaid/gm)?.length).toBeGreaterThan(5);
  expect(summary).toContain('The remaining results did not fit into this summary.');
});
