import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder, started } from './started.ts';

const spec = (most: string) => `
import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
const counter = system({
  name: 'counter',
  define: () => behaviour({ count: 0 }, { rise: ({ count }) => count < 3 && { count: count + 1 } }),
});
export const counterSpec = spec(counter, {
  about: 'a counter',
  properties: [invariant('it stays low', ({ count }) => count <= ${most})],
});
`;

test('--watch checks again whenever the spec is saved, whatever it contains', {
  timeout: 120_000,
}, async () => {
  const here = mkdtempSync(join(folder, 'watched-'));
  const specs = join(here, 'specs');
  /** Saves the spec as many editors do. */
  const save = (most: string) => {
    mkdirSync(specs, { recursive: true });
    writeFileSync(join(specs, 'draft'), spec(most));
    renameSync(join(specs, 'draft'), join(specs, 'counter.ts'));
  };
  save('3');
  /** The expected outputs in order, and what the user does then. */
  const scenes: [output: RegExp, then: (kill: () => void) => void][] = [
    [/HOLDS {2}counter/, () => save('2')],
    // As Git does for a moment when it changes the branch.
    [/VIOLATED {2}counter/, () => rmSync(specs, { recursive: true })],
    [/counter\.ts/, () => save(')')],
    [/Unexpected "\)"/, () => save('3')],
    [/HOLDS {2}counter/, (kill) => kill()],
  ];
  const seen = { out: 0, err: 0 };
  let isFirst = true;
  const { code } = await started(
    ['specs/counter.ts', '--watch'],
    'check',
    {},
    here,
    (child, { out, err }) => {
      if (isFirst) onTestFinished(() => void child.kill('SIGKILL'));
      isFirst = false;
      const [output, then] = scenes[0] ?? [];
      const said = out.slice(seen.out) + err.slice(seen.err);
      if (output === undefined || !output.test(said)) return;
      Object.assign(seen, { out: out.length, err: err.length });
      scenes.shift();
      then?.(() => child.kill('SIGINT'));
    },
  );
  expect(scenes).toEqual([]);
  expect(code).toBe(130);
});

test('a spec is found in a folder that was made before it', { timeout: 120_000 }, async () => {
  const here = mkdtempSync(join(folder, 'watched-'));
  const later = join(here, 'specs/later');
  mkdirSync(join(here, 'specs'));
  let isMissing = true;
  const { out } = await started(
    ['counter', '--watch'],
    'check',
    {},
    here,
    (child, { out, err }) => {
      onTestFinished(() => void child.kill('SIGKILL'));
      if (out.includes('HOLDS  counter')) child.kill('SIGINT');
      if (!isMissing || !err.includes('There is no spec')) return;
      isMissing = false;
      mkdirSync(later);
      // By then the change of specs/ was noticed, and has changed nothing.
      setTimeout(() => writeFileSync(join(later, 'counter.ts'), spec('3')), 2000);
    },
  );
  expect(out).toContain('HOLDS  counter');
});

test('--watch prints no verdict for a spec that was saved again during its check', async () => {
  const here = mkdtempSync(join(folder, 'watched-'));
  writeFileSync(join(here, 'next'), spec('2'));
  const savesItself = `import { copyFileSync } from 'node:fs'; copyFileSync('next', 'counter.ts');`;
  writeFileSync(join(here, 'counter.ts'), spec('3') + savesItself);
  const { out } = await started(['counter.ts', '--watch'], 'check', {}, here, (child, { out }) => {
    if (/HOLDS|VIOLATED/.test(out)) child.kill('SIGINT');
  });
  expect(out.match(/HOLDS|VIOLATED/g)).toEqual(['VIOLATED']);
});
