import fc from 'fast-check';
import { expect, test } from 'vitest';
import { UsageError } from '../../../../checker/language/errors.ts';
import type { Json } from '../../../../checker/language/values/canonical.ts';
import { prettyJson } from '../../../../checker/output/render/pretty-json.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { everyEnvironment, everyFault, exclusion, manyCalls, prepared } from './traces.ts';

test.each([
  ['a violation', exclusion],
  ['every fault', everyFault],
  ['a plain system', prepared],
  ['calls', manyCalls],
])('%s can be written and read without a change', (_, trace) => {
  const text = traceToJson(trace);
  expect(traceFromJson(text)).toEqual(trace);
  expect(traceToJson(traceFromJson(text))).toBe(text);
});

/** The tests of other formats read these files, which is faster than searching for the traces. */
test.each([
  ['lock-server', exclusion],
  ['every-fault', everyFault],
  ['every-environment', everyEnvironment],
  ['counters', prepared],
])('%s equals its golden file', async (name, trace) => {
  await expect(traceToJson(trace)).toMatchFileSnapshot(`golden/${name}.json`);
});

test('a step is written in a readable form', () => {
  const text = traceToJson({ ...exclusion, steps: exclusion.steps.slice(1, 2) });
  expect(text.slice(text.indexOf('"steps"'))).toMatchInlineSnapshot(`
    ""steps": [
        {
          "transition": {
            "kind": "deliver",
            "process": "server",
            "from": "client-1",
            "message": { "kind": "acquire" }
          },
          "sentAt": 1,
          "changed": {
            "server": { "#record": "Record", "queue": [{ "#id": "client-1" }], "token": 1 }
          },
          "sent": [{ "to": "client-1", "message": { "kind": "granted", "token": 1 } }]
        }
      ]
    }
    "
  `);
});

test('any value is written as valid JSON, with short lines if possible', () => {
  fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = prettyJson(value as Json);
      expect(JSON.parse(text)).toEqual(JSON.parse(JSON.stringify(value)));
      for (const line of text.split('\n'))
        if (line.length > 100) expect(line).not.toMatch(/[[{].*,.*[\]}]/);
    }),
  );
});

const broken = (change: (trace: Record<string, unknown>) => unknown): string => {
  const trace: Record<string, unknown> = JSON.parse(traceToJson(exclusion));
  return JSON.stringify(change(trace));
};

const withStep = (step: unknown) => broken((trace) => ({ ...trace, steps: [step] }));

const act = { kind: 'act', process: 'client-1', action: 'ask' };

test.each([
  ['', 'it is not JSON'],
  ['{', 'it is not JSON'],
  ['[]', 'trace is an empty array; it must be an object with named fields.'],
  ['null', 'trace is null; it must be an object with named fields.'],
  [
    '{}',
    'trace.format is missing; it must be holds-trace/1 or holds-trace/2 or holds-trace/3 or holds-trace/4.',
  ],
  [`${'['.repeat(5000)}${']'.repeat(5000)}`, 'it is nested more than 1600 levels deep'],
  [
    broken((trace) => ({ ...trace, format: 'holds-trace/9' })),
    'trace.format is "holds-trace/9"; it must be holds-trace/1 or holds-trace/2 or holds-trace/3 or holds-trace/4.',
  ],
  [broken((trace) => ({ ...trace, spec: 3 })), 'trace.spec is 3; it must be a string.'],
  [broken(({ spec: _, ...trace }) => trace), 'trace.spec is missing; it must be a string.'],
  [
    broken((trace) => ({ ...trace, variant: 0 })),
    'trace.variant is 0; it must be a string or null.',
  ],
  [
    broken((trace) => ({ ...trace, parameters: { n: null } })),
    'trace.parameters.n is null; it must be a number, a string or a boolean.',
  ],
  [
    broken((trace) => ({ ...trace, property: {} })),
    'trace.property.name is missing; it must be a string.',
  ],
  [
    broken((trace) => ({ ...trace, processes: [1] })),
    'trace.processes[0] is 1; it must be a string.',
  ],
  [
    broken((trace) => ({ ...trace, initial: [] })),
    'trace.initial is an empty array; it must be an object with named fields.',
  ],
  [
    broken((trace) => ({ ...trace, steps: {} })),
    'trace.steps is an empty object; it must be an array.',
  ],
  [withStep(null), 'trace.steps[0] is null; it must be an object with named fields.'],
  [withStep({}), 'trace.steps[0].transition.kind is missing; it must be act or action or deliver'],
  [
    withStep({ transition: { kind: 'leap' } }),
    'trace.steps[0].transition.kind is "leap"; it must be act or action',
  ],
  [
    withStep({ transition: { kind: 'act' } }),
    'trace.steps[0].transition.process is missing; it must be a string.',
  ],
  [
    withStep({ transition: { kind: 'deliver', process: 'a', from: 'b', message: {} } }),
    'trace.steps[0].transition.message.kind is missing; it must be a string.',
  ],
  [
    withStep({ transition: act }),
    'trace.steps[0].changed is missing; it must be an object with named fields.',
  ],
  [
    withStep({ transition: act, changed: {} }),
    'trace.steps[0].sent is missing; it must be an array.',
  ],
  [
    withStep({ transition: act, changed: {}, sent: [], sentAt: 'once' }),
    'trace.steps[0].sentAt is "once"; it must be a whole number.',
  ],
])('a file that is not a trace is rejected in one line: %#: %s', (text, reason) => {
  const read = () => traceFromJson(text);
  expect(read).toThrow(UsageError);
  expect(read).toThrow(`This is not a trace file: ${reason}`);
  expect(read).toThrow(/^[^\n]*$/);
});
