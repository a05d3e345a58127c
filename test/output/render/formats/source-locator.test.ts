import { expect, test } from 'vitest';
import { createLocator } from '../../../../checker/output/render/formats/source-locator.ts';

const files = new Map([
  [
    'specs/lock.ts',
    `import { spec } from '../checker/index.ts';
import { lock } from '../models/lock.ts';
export const lockSpec = spec(lock, { properties: [invariant('one is inside', alone)] });`,
  ],
  [
    'models/lock.ts',
    `type Message = { readonly kind: 'ask' };
const server = role({
  on: {
    ask: (queue, { from }) => step(queue.push(from)),
    stop(queue) {
    },
  },
});
const client = role({
  actions: {
    ask: (at) => at === 'idle' && step('waiting'),
  },
  on: {
    stop: () => step('idle'),
  },
  timers: { lease: 3 },
});`,
  ],
]);

const { ofProperty, ofStep } = createLocator('specs/lock.ts', (path) => files.get(path));
const unknown = { file: 'specs/lock.ts' };

test('the location of a property is the line with its name', () => {
  expect(ofProperty('one is inside')).toEqual({ file: 'specs/lock.ts', line: 3 });
  expect(ofProperty('two are inside')).toEqual(unknown);
});

test('an action and a handler with the same name have different locations', () => {
  const step = { process: 'client', from: 'server', message: { kind: 'ask' } };
  expect(ofStep({ kind: 'act', process: 'client', action: 'ask' }).line).toBe(11);
  expect(ofStep({ kind: 'deliver', ...step })).toEqual({ file: 'models/lock.ts', line: 4 });
});

test('if two roles have the same handler, or no function runs, the location is the file of the spec', () => {
  const step = { process: 'client', from: 'server', message: { kind: 'stop' } };
  expect(ofStep({ kind: 'deliver', ...step })).toEqual(unknown);
  expect(ofStep({ kind: 'loss', ...step })).toEqual(unknown);
  expect(ofStep({ kind: 'timer', process: 'client', timer: 'lease' })).toEqual(unknown);
});

test('a spec whose file cannot be read', () => {
  expect(createLocator('a.ts', () => undefined).ofProperty('one is inside')).toEqual({
    file: 'a.ts',
  });
});
