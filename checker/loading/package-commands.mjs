/** Adapts the commands in help and error messages to the user's package manager: npm, pnpm, Yarn or Bun. */

/**
 * The commands of the package manager that started this process: `run` precedes `holds`, and `add` precedes new packages. npx is not always
 * usable: Yarn creates no `node_modules`, so npx would ask the registry for a package named `holds`.
 * @param userAgent the variable `npm_config_user_agent`, which all of them set
 */
export function managerOf(userAgent = '') {
  const [name] = /^(pnpm|yarn|bun)\b/.exec(userAgent) ?? ['npm'];
  const run = { npm: 'npx', bun: 'bunx' }[name] ?? name;
  return { run, install: `${name} install`, add: name === 'npm' ? 'npm install' : `${name} add` };
}
