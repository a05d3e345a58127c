import { expect, test } from 'vitest';
import { check, createProject, expectChangesToShow, LAYOUTS, write } from './cached-project.ts';

test.skipIf(process.platform === 'win32')(
  'an installed command notices each change, and a nearer package',
  async () => {
    createProject(LAYOUTS['an installed project']);
    await expectChangesToShow();
    write('specs/node_modules/dep/index.js', 'module.exports = 3;');
    expect(await check()).toContain('package 3');
  },
);
