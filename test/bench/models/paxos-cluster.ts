// Single-decree Paxos as real code on node:net, for the in-memory network. Each node is an acceptor, and proposes its own name with one retry.
import { connect, createServer } from 'node:net';
import { atEnd, inEveryOrder, spec } from '../../../checker/index.ts';

const NODES = ['a', 'b', 'c'];
const PORT = 7000;

type Vote = { readonly ballot: number; readonly value: string };
type Message =
  | { readonly kind: 'prepare' | 'ack'; readonly ballot: number }
  | { readonly kind: 'promise'; readonly ballot: number; readonly accepted: Vote }
  | ({ readonly kind: 'accept' } & Vote);

const ignore = () => {};

function listen(receive: (from: string, message: Message) => void): void {
  createServer((socket) => {
    let rest = '';
    socket.on('error', ignore).on('data', (bytes) => {
      const lines = `${rest}${bytes}`.split('\n');
      rest = lines.pop() ?? '';
      for (const { from, message } of lines.map((line) => JSON.parse(line))) receive(from, message);
    });
  }).listen(PORT);
}

const newRound = (ballot: number) => ({
  ballot,
  value: '',
  promises: new Map<string, Vote>(),
  acks: new Set<string>(),
});

function paxos(me: string) {
  const peers = NODES.filter((node) => node !== me);
  const links = new Map(
    peers.map((peer) => [peer, connect(PORT, `${peer}.invalid`).on('error', ignore)]),
  );
  const decided: string[] = [];
  let promised = 0;
  let accepted: Vote = { ballot: 0, value: '' };
  let round = newRound(0);

  function send(to: string, message: Message): void {
    if (to === me) receive(me, message);
    else links.get(to)?.write(`${JSON.stringify({ from: me, message })}\n`);
  }

  function broadcast(message: Message): void {
    for (const node of [...peers, me]) send(node, message);
  }

  function onPromise(from: string, vote: Vote): void {
    if (round.value !== '' || round.promises.set(from, vote).size < 2) return;
    const [latest] = [...round.promises.values()].sort((a, b) => b.ballot - a.ballot);
    round.value = latest?.value || me;
    broadcast({ kind: 'accept', ballot: round.ballot, value: round.value });
  }

  function receive(from: string, message: Message): void {
    const { ballot } = message;
    if (message.kind === 'prepare' && ballot > promised) {
      promised = ballot;
      send(from, { kind: 'promise', ballot, accepted });
    } else if (message.kind === 'accept' && ballot >= promised) {
      promised = ballot;
      accepted = { ballot, value: message.value };
      send(from, { kind: 'ack', ballot });
    } else if (message.kind === 'promise' && ballot === round.ballot)
      onPromise(from, message.accepted);
    else if (message.kind === 'ack' && ballot === round.ballot && round.acks.add(from).size === 2)
      decided.push(round.value);
  }

  function attempt(retries: number): void {
    const index = NODES.indexOf(me);
    round = newRound(10 * (Math.floor(promised / 10) + 1) + index);
    broadcast({ kind: 'prepare', ballot: round.ballot });
    if (retries > 0)
      setTimeout(() => decided.length === 0 && attempt(retries - 1), 1000 + 100 * index);
  }

  listen(receive);
  return { decided, propose: () => attempt(1) };
}

const cluster = inEveryOrder({
  name: 'paxos-cluster',
  network: true,
  tasks: { a: () => paxos('a'), b: () => paxos('b'), c: () => paxos('c') },
});

export const paxosCluster = spec(cluster, {
  about: 'Paxos over TCP',
  properties: [
    atEnd(
      'at most one value is decided',
      ({ a, b, c }) => new Set([a, b, c].flatMap(({ decided = [] }) => decided)).size <= 1,
    ),
  ],
});
