import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { done, FIRST, installed } from './projects.ts';

test('after npm run init, the next command is a passing check', { timeout: 120_000 }, () => {
  expect(done(FIRST, 'node_modules/.bin/holds check lock-server')).toContain('HOLDS  lock-server');
  expect(readFileSync(join(FIRST, 'specs/lock-server.ts'), 'utf8')).not.toContain('section:');
  // `npm ci` needs the lock file to agree with package.json.
  const read = (name: string) => JSON.parse(readFileSync(join(FIRST, name), 'utf8'));
  const { devDependencies: added, dependencies } = read('package.json');
  expect(dependencies).toBeUndefined();
  expect(Object.keys(added)).toEqual(['holds', 'immutable']);
  expect(read('package-lock.json').packages[''].devDependencies).toEqual(added);
});

test('the package is small, and its pages have no dead links', () => {
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  const sizes = files.map((name) => statSync(join(installed, name)).size);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(11 * 2 ** 20);
  expect(files).toContain('LICENSE');
  const dead = files
    .filter((name) => name.endsWith('.md') && !name.includes('node_modules'))
    .flatMap((page) => {
      const text = readFileSync(join(installed, page), 'utf8');
      const prose = text.replaceAll(/^```.*?^```$|`[^`\n]*`/gms, '');
      const links = [...prose.matchAll(/\]\((?!https:)([^)#]+)[^)]*\)/g)];
      return links.map(([, link = '']) => join(dirname(page), link));
    })
    .filter((link) => !existsSync(join(installed, link)));
  expect(dead).toEqual([]);
});

test('models need no module of Node, so that a browser can run them', () => {
  const esbuild = join(FIRST, 'node_modules/.bin/esbuild');
  const entry = join(installed, 'dist/index.js');
  done(FIRST, `${esbuild} ${entry} --bundle --platform=browser --outfile=bundle.js`);
});
