// The command puts its own proxy around `process.env` and its own guard in place of `process.exit`, which a node must not notice.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, started } from '../../unit/commands/cli/started.ts';

const SPEC = `import { connect, createServer } from 'node:net';
import { hostname } from 'node:os';
import { atEnd, inEveryOrder, spec } from '${resolve('checker/index.ts')}';

const { env, exit } = process;

function registry() {
  const texts: string[] = [];
  createServer((socket) => socket.on('error', () => {}).on('data', (bytes) => texts.push(String(bytes)))).listen(4000);
  return { texts };
}

function member() {
  env['NODE_ID'] = hostname();
  return {
    join() {
      const socket = connect(4000, 'registry.invalid', () => {
        socket.write([env['NODE_ID'], env['KEY'], 'a-region-far-away'].join());
        exit(0);
      });
    },
  };
}

const tasks = { registry, 'the-coordinator': member, other: member };

export const joining = spec(inEveryOrder({ name: 'join', network: true, tasks }), {
  about: 'members that report and exit',
  properties: [atEnd('nobody joins', ({ registry }) => !env['IS_STRICT'] || registry.texts.length === 0)],
});
`;

const project = mkdtempSync(join(folder, 'processes-'));
writeFileSync(join(project, 'join.ts'), SPEC);
const ARGS = ['join.ts', '--set', 'preemptions=0'];
const TRACE = 'counterexamples/join/set/nobody-joins.json';
const ENV = { KEY: 'made-up-key-4711abc', UNREAD: 'a-region-far-away', IS_STRICT: '1' };

test('a trace shows the exits and the names of the nodes, hides their secrets, and replays', async () => {
  const { out, code } = await started(ARGS, 'check', ENV, project);
  expect(code).toBe(1);
  expect(out).toContain('is connected to registry, exits with code 0');
  expect(out).toContain('the-coordinator,$KEY,a-region-far-away');
  expect(out + readFileSync(join(project, TRACE), 'utf8')).not.toContain('made-up');
  const replayed = await started([TRACE], 'replay', ENV, project);
  expect(replayed.out).toContain('nobody joins');
  expect(replayed.code).toBe(0);
});

test('a pass lists the clock and the modules as not checked', async () => {
  const { out, code } = await started(ARGS, 'check', {}, project);
  expect(code).toBe(0);
  expect(out.match(/Not checked/g)).toHaveLength(1);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'pauses; clock skew (all nodes had one clock); separate modules (the nodes shared theirs, as no task uses freshModules);',
  );
});
