import { expect, test } from 'vitest';
import { check, createProject, expectChangesToShow, LAYOUTS, write } from './cached-project.ts';

test.skipIf(process.platform === 'win32')(
  'an installed command notices each change, and a nearer package',
  async () => {
    createProject(LAYOUTS['an installed project']);
    await expectChangesToShow();
    // A new file in specs/ would rebuild the bundle anyway.
    write('lib/index.ts', "export { default } from 'dep';");
    write('helper.ts', "export { default } from './lib/index.ts';");
    expect(await check()).toContain('helper 2');
    write('lib/node_modules/dep/index.js', 'module.exports = 3;');
    expect(await check()).toContain('helper 3');
  },
);
