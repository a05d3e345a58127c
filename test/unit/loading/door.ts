import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { folder } from '../commands/cli/started.ts';

/** The path of the checker, for an import. */
export const CHECKER = JSON.stringify(resolve('checker/index.ts'));

/** A spec of a door. Its states differ in a letter that is not ASCII. */
export const door = `import { behaviour, invariant, spec, system } from ${CHECKER};
const door = system({
  name: 'door',
  parameters: { locked: true },
  define: ({ locked }) => behaviour({ at: 'låst' }, { open: () => !locked && { at: 'löst' } }),
});
export const doorSpec = spec(door, {
  about: 'a door',
  properties: [invariant('stays locked', ({ at }) => at === 'låst')],
  variants: { unlocked: { set: { locked: false }, violates: 'stays locked' } },
});
`;

/** A new project whose folder specs/ has these files. */
export function projectWith(specs: Readonly<Record<string, string | Uint8Array>>): string {
  const project = mkdtempSync(join(folder, 'project-'));
  mkdirSync(join(project, 'specs'));
  for (const [name, content] of Object.entries(specs))
    writeFileSync(join(project, 'specs', name), content);
  return project;
}
