// Each node is a process: it has its own environment and host name, and it can exit.
import { createServer as createWebServer } from 'node:http';
import { connect, createServer } from 'node:net';
import os, { hostname } from 'node:os';
import { env as importedEnv, exit as importedExit } from 'node:process';
import { afterEach, expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, freshModules, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { checkNodes, ignore, outcomesOf, PORT, SERVER, sleep, specOf } from './support.ts';

const { env: savedEnv } = process;
const QUICK = { preemptions: 0 };

/** What the server has seen in the present execution. */
let events: string[] = [];
let connections = 0;

function server() {
  events = [];
  connections = 0;
  createServer((socket) => {
    connections++;
    let text = '';
    socket.on('data', (bytes) => (text += bytes));
    socket.on('end', () => events.push(text)).on('error', () => events.push('reset'));
  }).listen(PORT);
}

const dial = (host = SERVER) => connect(PORT, host).on('error', ignore);
const send = (text: string) => void dial().end(text);
const seen = () => events.toSorted();
const user = () => ({ greet: () => send('hello') });

afterEach(() => vi.unstubAllEnvs());

test.each<[string, () => unknown]>([
  ['process.env', () => process.env['NODE_ID']],
  ['an imported env', () => importedEnv['NODE_ID']],
  ['a saved env', () => savedEnv['NODE_ID']],
  ['a copy of env', () => ({ ...process.env })['NODE_ID']],
  ['os.hostname', () => os.hostname()],
  ['an imported hostname', () => hostname()],
  ["a container's HOSTNAME", () => process.env['HOSTNAME']],
])('a node finds its own name in %s', async (_, read) => {
  vi.stubEnv('HOSTNAME', hostname());
  const before = { ...process.env };
  const member = (id: string) => () => {
    process.env['NODE_ID'] = id;
    return { join: () => send(`${read()}`) };
  };
  const tasks = { server, a: member('a'), b: member('b') };
  expect(await outcomesOf(tasks, seen, QUICK)).toEqual(['a,b']);
  expect({ ...process.env }).toEqual(before);
  expect(hostname()).toBe(before['HOSTNAME']);
});

test('fresh modules see their node, and a pass then names only the shared clock', async () => {
  const member = (id: string) => () => {
    process.env['NODE_ID'] = id;
    const url = new URL('./node-config.ts', import.meta.url);
    const { identity } = freshModules<typeof import('./node-config.ts')>(url);
    return { join: () => send(identity) };
  };
  const tasks = { server, a: member('1'), b: member('2') };
  const result = await checkNodes(tasks, () => `${seen()}` === '1 on a,2 on b', QUICK);
  expect(result.verdict).toBe('HOLDS');
  expect(result.caveats?.filter((text) => text.startsWith('Not checked'))).toEqual([
    'Not checked: clock skew (all nodes had one clock).',
  ]);
});

test('a pass says that the nodes shared their modules and their clock', async () => {
  const { caveats } = await checkNodes({ server, user }, () => true, QUICK);
  expect(caveats?.filter((text) => text.startsWith('Not checked'))).toEqual([
    'Not checked: clock skew (all nodes had one clock).',
    'Not checked: separate modules (the nodes shared theirs, as no task uses freshModules).',
  ]);
});

test('a node starts with the variables of the module and the world, whatever another node does', async () => {
  vi.stubEnv('OF_MODULE', 'module');
  const world = () => {
    vi.stubEnv('OF_WORLD', 'world');
    return {};
  };
  const report = () => send(['OF_MODULE', 'OF_WORLD'].map((name) => process.env[name]).join('+'));
  const vandal = () => {
    delete process.env['OF_MODULE'];
    process.env = { ...process.env, OF_WORLD: 'own' };
    return { report };
  };
  const tasks = { server, vandal, other: () => ({ report }) };
  const nodes = spec(inEveryOrder({ name: 'nodes', network: true, world, tasks }), {
    about: 'nodes that change their variables',
    properties: [atEnd('each has its own', () => `${seen()}` === '+own,module+world')],
  });
  expect((await check(nodes, { set: QUICK })).verdict).toBe('HOLDS');
  expect(structuredClone(process.env)).toMatchObject({ OF_MODULE: 'module', OF_WORLD: 'world' });
});

test('nodes have their own variables after a test has replaced process.env', async () => {
  const member = () => {
    Object.assign(process.env, { COUNT: Number(process.env['COUNT'] ?? 0) + 1 });
    return { join: () => send(JSON.stringify(process.env['COUNT'])) };
  };
  process.env = { ...savedEnv };
  const outcomes = await outcomesOf({ server, a: member, b: member }, seen, QUICK).finally(() => {
    process.env = savedEnv;
  });
  expect(outcomes).toEqual(['"1","1"']);
});

const exitingWith = (exit: () => void) => ({ server, user, job: () => ({ exit }) });

test('an exit fences a leader that has lost its lease', async () => {
  const locks = () => {
    let lease = { holder: '', until: 0 };
    createWebServer(({ url = '' }, response) => {
      if (lease.holder === url || lease.until < Date.now())
        lease = { holder: url, until: Date.now() + 300_000 };
      response.end(lease.holder);
    }).listen(80);
  };
  const worker = (fence: () => void) => () => {
    const state = { leads: false, ...(hostname() === 'a' && { idle: ignore }) };
    const renew = async () => {
      const signal = AbortSignal.timeout(2000);
      const holder = await fetch(`http://locks.invalid/${hostname()}`, { signal })
        .then((response) => response.text())
        .catch(ignore);
      if (holder === `/${hostname()}`) state.leads = true;
      else if (state.leads) fence();
    };
    setInterval(renew, 100_000);
    return renew().then(() => state);
  };
  const verdictWith = async (fence: () => void) => {
    const tasks = { locks, a: worker(fence), b: worker(fence) };
    const cluster = spec(inEveryOrder({ name: 'fence', network: true, tasks }), {
      about: 'a leader that exits when it loses its lease',
      faults: { partition: 1 },
      partitioning: ['a'],
      properties: [invariant('one leader', ({ a, b }) => !(a.leads && b.leads))],
    });
    return (await check(cluster, { set: { ...QUICK, maxLevel: 0 } })).verdict;
  };
  expect(await verdictWith(ignore)).toBe('VIOLATED');
  expect(await verdictWith(() => process.exit(1))).toBe('HOLDS');
});

test.each<[string, (code: () => void) => unknown]>([
  ['a request', (code) => code()],
  ['a timer', (code) => setTimeout(code, 5)],
  ['a tick', (code) => process.nextTick(code)],
  ['a promise that nothing awaits', (code) => void sleep(5).then(code)],
])('an exit in %s ends all effects of the node, apart from its exit listeners', async (_, run) => {
  const world = () => ({ disk: { write: async () => void events.push('written') } });
  const job = ({ disk }: ReturnType<typeof world>) => {
    const socket = dial();
    process.on('exit', (code) => socket.write(`code ${code}`));
    process.on('uncaughtException', () => events.push('uncaught'));
    process.on('unhandledRejection', () => events.push('unhandled'));
    const work = () => {
      try {
        importedExit(0);
      } catch {
        socket.write('caught');
        void disk.write();
        dial('127.0.1.1');
        process.exit(1);
      } finally {
        socket.resetAndDestroy();
        setImmediate(() => events.push('immediate'));
        process.nextTick(() => process.kill(process.pid, 0));
      }
    };
    return { quit: () => void run(work) };
  };
  const nodes = spec(
    inEveryOrder({ name: 'nodes', network: true, world, tasks: { server, job } }),
    {
      about: 'a job that exits',
      properties: [
        atEnd('it ends in order', ({ job }) => job.at === 'down' && `${events}` === 'code 0'),
        atEnd('it dials only once', () => connections === 1),
      ],
    },
  );
  const { verdict, counterexample } = await check(nodes, { set: QUICK });
  expect(counterexample?.text).toBeUndefined();
  expect(verdict).toBe('HOLDS');
});

test('an exit leaves an earlier call in flight, and never ends a transaction', async () => {
  const outcomes = new Set<string>();
  const world = () => ({
    db: {
      write: async () => void events.push('written'),
      async transaction(body: () => Promise<void>) {
        await body().finally(() => events.push('ended'));
      },
    },
  });
  const job = ({ db }: ReturnType<typeof world>) => ({
    quit: () =>
      db.transaction(async () => {
        void db.write();
        process.exit(0);
      }),
  });
  const tasks = { server, user, job };
  const nodes = spec(inEveryOrder({ name: 'nodes', network: true, world, tasks }), {
    about: 'a job that exits in a transaction',
    properties: [atEnd('it is noted', () => outcomes.add(`${seen()}`))],
  });
  await check(nodes, { set: QUICK });
  expect([...outcomes].sort()).toEqual(['hello', 'hello,written']);
});

test.each<[string, () => void]>([
  ['an argument', () => importedExit(3)],
  [
    'process.exitCode',
    () => {
      process.exitCode = 3;
      process.exit();
    },
  ],
])('an exit with a code from %s is a violation if nothing has provoked it', async (_, exit) => {
  const nodes = specOf(exitingWith(exit), () => true);
  const { counterexample } = await check(nodes, { set: QUICK });
  expect(counterexample?.text).toContain('job exits with code 3, without any fault or deviation');
  expect(process.exitCode).toBeUndefined();
});

test.each<[string, () => unknown]>([
  ['at once', () => process.exit(0)],
  ['after a wait', () => sleep(5).then(() => process.exit(0))],
])('an exit %s in a listener for uncaught errors is a violation', async (_, listener) => {
  const fail = () => {
    process.on('uncaughtException', listener);
    void Promise.reject(new Error('broken'));
  };
  const { counterexample } = await checkNodes(exitingWith(fail), () => true, QUICK);
  expect(counterexample?.text).toContain('job dies of an uncaught Error: broken');
});

test('an exit during the set-up lets the others go on, unless its code is an error', async () => {
  const withJob = (code: number) => ({ server, job: () => process.exit(code), user });
  expect(await outcomesOf(withJob(0), seen, QUICK)).toEqual(['hello']);
  const { counterexample } = await checkNodes(withJob(1), () => true, QUICK);
  expect(counterexample?.text).toContain('job exits with code 1');
});

test('an exit explains the error of a request to that node', async () => {
  const quitter = () => void createWebServer(() => process.exit(0)).listen(PORT);
  const client = () => ({ ask: () => fetch(`http://${SERVER}:${PORT}/`) });
  expect((await checkNodes({ server: quitter, client }, () => true, QUICK)).outcome).toBe('holds');
});

test('a restart after an exit spends its budget, and has a new environment', async () => {
  const job = () => {
    const socket = dial();
    socket.write(process.env['USED'] ?? 'new');
    process.env['USED'] = 'used';
    return { quit: () => sleep(5).then(() => process.exit(0)) };
  };
  expect(await outcomesOf({ server, job }, seen, QUICK)).toEqual(['new']);
  expect(await outcomesOf({ server, job }, seen, { ...QUICK, restart: 1 })).toEqual(['new,new']);
});
