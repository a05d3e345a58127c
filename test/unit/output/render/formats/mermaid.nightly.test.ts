import { expect, test } from 'vitest';
import { traceToMermaid } from '../../../../../checker/output/render/formats/mermaid.ts';
import { committed, golden } from './committed.ts';
import { mermaid, typeOf } from './mermaid.ts';

const everyEnvironment = golden('every-environment');
const everyFault = golden('every-fault');
const exclusion = golden('lock-server');
const prepared = golden('counters');

test('a message that is lost, one that is copied, and a crash', () => {
  expect(traceToMermaid(everyFault)).toMatchInlineSnapshot(`
    "sequenceDiagram
      participant p0 as server
      participant p1 as client-1
      participant p2 as client-2
      Note over p0,p2: lock-server: 9 steps
      Note over p1: 1. ask<br/>at idle → waiting
      p1-->>p0: 2. duplicated: acquire
      p1->>p0: 3. acquire
      Note over p0: queue + [client-1]<br/>token 0 → 1<br/>sends granted {token 1} to client-1 (has not arrived)
      Note over p0: 4. crashes<br/>queue → []
      p1-xp0: 5. missed: acquire
      Note over p2: 6. ask<br/>at idle → waiting
      Note over p0: 7. restarts
      p2->>p0: 8. acquire
      Note over p0: queue + [client-2]<br/>token 1 → 2
      p0--xp2: 9. lost: granted {token 2}
      Note over p0,p2: Violated: two clients are never inside at once<br/>it is not said why
    "
  `);
});

test('a state-machine model', () => {
  expect(traceToMermaid(prepared)).toMatchInlineSnapshot(`
    "sequenceDiagram
      participant p0 as worker-1
      participant p1 as worker-2
      participant p2 as worker-3
      Note over p0,p2: counters: 4 steps
      Note over p0,p2: begins with marks {"odd start"}
      Note over p0,p2: 1. tick<br/>turn 0 → 2<br/>marks + {hop}
      Note over p0: 2. prepare<br/>worker working → prepared
      Note over p1: 3. prepare<br/>worker working → prepared
      Note over p2: 4. prepare<br/>worker working → prepared
      Note over p0,p2: Reached: all are prepared after an odd start<br/>the condition is true with worker {worker-1: prepared, worker-2: prepared, worker-3: prepared}, marks {hop, "odd start"}
    "
  `);
});

test('Mermaid reads every committed counterexample', async () => {
  for (const [path, trace] of [...committed, ['every environment', everyEnvironment] as const]) {
    expect(await typeOf(traceToMermaid(trace)), path).toBe('sequence');
  }
});

test('special characters of Mermaid are escaped', async () => {
  const name = 'end; #35; <b> & "x" : %% {a} -->> p1: b';
  const text = traceToMermaid({ ...exclusion, property: { ...exclusion.property, name } });
  const diagram = await mermaid.mermaidAPI.getDiagramFromText(text);
  const shown = diagram.db.getMessages().at(-1)?.message;
  // Mermaid keeps entities in a form of its own until it draws them.
  const plain = shown?.replaceAll(/ﬂ°°(\d+)¶ß/g, (_, code) => String.fromCharCode(code));
  expect(plain).toContain(`Violated: ${name}<br/>`);
});

test('the end of a long trace is shown, with its cycle', async () => {
  const steps = Array.from({ length: 600 }, () => exclusion.steps).flat();
  const text = traceToMermaid({ ...exclusion, steps, loop: 5 });
  expect(text.length).toBeLessThan(50_000);
  expect(text).toMatch(/steps 1 to \d+ are omitted\n {2}loop forever\n/);
  expect(await typeOf(text)).toBe('sequence');
});
