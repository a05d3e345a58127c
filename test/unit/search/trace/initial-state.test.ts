import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceToMermaid } from '../../../../checker/output/render/formats/mermaid.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { traceToSvg } from '../../output/render/trace-to-svg.ts';
import { findTrace } from './search.ts';

const traceOf = (one: Spec): Trace => findTrace(configure(one), 'nothing is lost');

const account = system({
  name: 'account',
  define: () =>
    behaviour(
      [
        { mode: 'strict', balance: 1 },
        { mode: 'lax', balance: 1 },
      ],
      {
        pay: ({ mode, balance }) =>
          (mode === 'lax' || balance > 0) && balance > -1 && { balance: balance - 1 },
      },
    ),
});

test('a trace of a state-machine model says in which of several initial states it starts', () => {
  const trace = traceOf(
    spec(account, {
      about: 'only the lax mode is violated',
      properties: [invariant('nothing is lost', ({ balance }) => balance >= 0)],
    }),
  );
  expect(trace.starts).toEqual(['mode']);
  expect(traceToText(trace)).toContain('\n   0  begins with mode lax\n   1  pay');
  expect(traceToMermaid(trace)).toContain('  Note over p0: begins with mode lax\n');
  expect(traceToSvg(trace)).toMatch(/initially.*>mode lax</s);
});

const { role, protocol, step, sendAll } = vocabulary<
  { readonly kind: 'write' | 'lost' | 'hello' },
  'disk' | 'writer'
>();

const writer = role<'idle' | 'waiting' | 'lost'>({
  initial: () => 'idle',
  actions: {
    write: (at, { all }) =>
      at === 'idle' && step('waiting', sendAll(all('disk'), { kind: 'write' })),
  },
  on: { lost: () => step('lost') },
});

/** A disk that loses writes unless it has a barrier. */
const disk = role<{ readonly barrier: boolean }>({
  initial: () => [step({ barrier: true }), step({ barrier: false })],
  on: {
    write: (own, { from }) => !own.barrier && step(own, sendAll([from], { kind: 'lost' })),
  },
});

const disks = protocol({
  name: 'disks',
  roles: () => ({ disk: { count: 1, role: disk }, writer: { count: 1, role: writer } }),
});

test("a trace shows a process's initial state, even if the property does not read it", () => {
  const trace = traceOf(
    spec(disks, {
      about: 'only a disk without a barrier loses a write',
      properties: [invariant('nothing is lost', ({ writer }) => !writer.includes('lost'))],
    }),
  );
  expect(trace.starts).toEqual(['disk']);
  expect(traceToText(trace)).toContain('\n   0  disk    begins with {barrier false}\n   1  writer');
  expect(traceToMermaid(trace)).toContain('  Note over p0: begins with {barrier false}\n');
  expect(traceToSvg(trace)).toMatch(/barrier = false.*one of several/s);
});

test('messages that only some initial states send are shown', () => {
  const greeting = role<'quiet'>({
    initial: ({ all }) => [step('quiet'), step('quiet', sendAll(all('writer'), { kind: 'lost' }))],
  });
  const greeters = protocol({
    name: 'greeters',
    roles: () => ({ disk: { count: 1, role: greeting }, writer: { count: 1, role: writer } }),
  });
  const trace = traceOf(
    spec(greeters, {
      about: 'a message that is there from the start',
      properties: [invariant('nothing is lost', ({ writer }) => !writer.includes('lost'))],
    }),
  );
  expect(traceToText(trace)).toContain('   0          begins with disk → writer: lost\n');
  expect(traceToSvg(trace)).toContain('begins with disk → writer: lost');
});

test('a single initial state is not mentioned', () => {
  const only = system({
    name: 'only',
    define: () => behaviour({ x: 0 }, { up: ({ x }) => ({ x: x + 1 }) }),
  });
  const trace = traceOf(
    spec(only, { about: 'counts', properties: [invariant('nothing is lost', ({ x }) => x < 1)] }),
  );
  expect(trace.starts).toBeUndefined();
  expect(traceToText(trace)).not.toContain('begins');
});
