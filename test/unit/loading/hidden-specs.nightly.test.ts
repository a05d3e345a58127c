import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { interruptAt, started } from '../commands/cli/started.ts';
import { door, projectWith } from './door.ts';

test('specs are found in both .holds/specs/ and specs/, and a named one is loaded alone', async () => {
  const gate = `${door.replaceAll('door', 'gate')}console.log('loading the gate');`;
  const project = projectWith({ 'gate.ts': gate });
  mkdirSync(join(project, '.holds/specs'), { recursive: true });
  writeFileSync(join(project, '.holds/specs/door.ts'), door);
  const listed = await started([], 'check', {}, project);
  expect(listed.out.match(/a (door|gate)/g)?.toSorted()).toEqual(['a door', 'a gate']);
  const { out, err } = await started(['door', '--workers', '1'], 'check', {}, project);
  expect(out).toContain('HOLDS  door');
  expect(err).not.toContain('loading the gate');
});

test('the replay of a graph loads the module that its trace names', async () => {
  const project = projectWith({});
  writeFileSync(join(project, 'door.ts'), door);
  await started(['door.ts', '--variant=unlocked'], 'check', {}, project);
  const graph = 'counterexamples/door/unlocked.dot';
  expect(await started([graph], 'replay', {}, project)).toMatchObject({ code: 0 });
});

test('the time beside a verdict counts from the start of the process, or from the previous verdict', async () => {
  const project = projectWith({
    'two.ts': `import { lockServerSpec } from ${JSON.stringify(resolve('specs/lock-server.ts'))};
      export const [first, second] = ['a', 'b'].map((name) => ({ ...lockServerSpec, name }));
      const times = [42, 45];
      process.uptime = () => times.shift();`,
  });
  const { out } = await started(['two.ts', '--workers=1'], 'check', {}, project);
  expect(out.match(/(?<=HOLDS .*\()[\d.]+ s/g)).toEqual(['42.0 s', '3.00 s']);
});

test.each([[[]], [['--watch']]])(
  'with %j, a spec is found although the file of its name lacks it',
  async (options) => {
    const project = projectWith({ 'door.ts': 'export const one = 1;', 'house.ts': door });
    const { code, out } = await started(
      ['door', ...options],
      'check',
      {},
      project,
      interruptAt(/Waiting/),
    );
    expect(code).toBe(options.length === 0 ? 0 : 130);
    expect(out.match(/HOLDS {2}door/g)).toHaveLength(1);
  },
);
