import { createServer } from 'node:http';
import { atEnd, because, inEveryOrder, register, spec } from 'holds';
import { checkHistory, recorder } from 'holds/check';

async function ask(node: string, path: string) {
  const response = await fetch(`http://${node}.invalid/${path}`, { signal: AbortSignal.timeout(2000) });
  if (!response.ok) throw new Error(`${node} refuses`);
  return Number(await response.text());
}

function serve(handle: (kind: string, value: number) => Promise<number>) {
  createServer((request, response) => {
    const [, kind = '', value] = `${request.url}`.split('/');
    handle(kind, Number(value)).then((result) => response.end(`${result}`), () => response.writeHead(503).end());
  }).listen(80);
}

function primary() {
  let stored = 0;
  setInterval(() => ask('backup', 'beat').catch(() => {}), 60_000);
  serve(async (kind, value) => {
    if (kind === 'write') stored = await ask('backup', `copy/${value}`);
    else await ask('backup', 'beat');
    return stored;
  });
}

function backup() {
  const state = { stored: 0, leads: false };
  const takeover = setTimeout(() => (state.leads = true), 150_000);
  serve(async (kind, value) => {
    const isFromPrimary = kind === 'beat' || kind === 'copy';
    if (isFromPrimary === state.leads) throw new Error('wrong role');
    if (kind === 'beat') takeover.refresh();
    if (kind === 'copy' || kind === 'write') state.stored = value;
    return state.stored;
  });
  return state;
}

const askEither = (path: string) => ask('primary', path).catch(() => ask('backup', path));

const object = register(0);
let calls = recorder(object);
const write = () => calls.call('ann', { kind: 'write', value: 1 }, async () => void (await askEither('write/1')));
const read = () => calls.call('bob', { kind: 'read' }, () => askEither('read'));

const pair = inEveryOrder({
  name: 'pair',
  network: true,
  world: () => {
    calls = recorder(object);
    return {};
  },
  tasks: { primary, backup, client: () => ({ write: () => write().catch(() => {}), read: () => read().catch(() => {}) }) },
});

export const pairSpec = spec(pair, {
  about: 'a primary with a backup that takes over',
  faults: { partition: 1 },
  scopes: { 'partitions alone': { preemptions: 0 } },
  properties: [
    atEnd('the register is linearizable', () => {
      const { outcome, text } = checkHistory(calls.history, object);
      return outcome !== 'violated' || because(text);
    }),
  ],
});
