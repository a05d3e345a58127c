#!/usr/bin/env node
// @ts-check
// The executable of the package. It lies outside dist/, so that it also exists if an installation from Git has skipped the build.
import { existsSync } from 'node:fs';

const command = new URL('../../../dist/commands/cli/holds.mjs', import.meta.url);

if (existsSync(command)) await import(command.href);
else {
  process.stderr.write(
    'Holds is installed without its folder dist/, which a script builds during an installation from Git.\n' +
      'Install it again without --ignore-scripts. If scripts must stay off, run "npm install" and "npm pack" in a clone of Holds, and install the packed file, which needs no script.\n',
  );
  process.exitCode = 2;
}
