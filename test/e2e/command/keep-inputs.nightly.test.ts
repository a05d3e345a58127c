import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { counterUpTo } from '../../unit/commands/cli/counter-up-to.ts';
import { folder, started } from '../../unit/commands/cli/started.ts';

const READ = 'Number(await readFile("limit", "utf8"))';

test.each([
  ['asynchronously', READ, 'limit'],
  [
    'into a closure',
    `((value) => () => new Map([['most', value]]))(${READ})`,
    'limit().get("most")',
  ],
  ['only in states beyond the scope', '0', '(n < 4 ? 9 : Number(readFileSync("limit", "utf8")))'],
  ['in a way that is not observed', '0', 'statSync("limit").size'],
])(
  '--keep starts from scratch after a change to a file that is read %s',
  {
    timeout: 240_000,
  },
  async (_, loaded, used) => {
    const args = [
      counterUpTo(loaded, used),
      '--for',
      '30s',
      '--keep',
      'kept.json',
      '--workers',
      '1',
    ];
    const run = async (limit: number) => {
      // Its size gives the limit, too.
      writeFileSync(join(folder, 'limit'), `${limit}`.padEnd(limit));
      const { code, out } = await started(args, 'check', {}, folder);
      return { code, note: /resumed|Started from scratch/.exec(out)?.[0] };
    };
    rmSync(join(folder, 'kept.json'), { force: true });
    expect(await run(9)).toEqual({ code: 0, note: undefined });
    expect(await run(9)).toEqual({ code: 0, note: 'resumed' });
    expect(await run(3)).toEqual({ code: 1, note: 'Started from scratch' });
  },
);
