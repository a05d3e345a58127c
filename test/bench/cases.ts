export const MODELS = 'test/bench/models';

const ANY_NETWORK = '--scope deep --set network=any --set crash=unlimited --set restart=unlimited';

/** The files that are copied into the checkout of an earlier commit, so that both measure the same models. */
export const SHARED_FILES: readonly string[] = [
  MODELS,
  'models/mongo-reconfig.ts',
  'specs/mongo-reconfig-safety.ts',
];

/** A copy of the lock server's spec, which is written with another description before each run. */
export const EDITED_SPEC = 'edited-by-benchmark';

/** What is measured: the arguments of `npm run check`, by the name of the case. */
export const CASES: Readonly<Record<string, string>> = {
  'two-phase commit, 9 managers': `${MODELS}/two-phase-commit.ts --set managers=9 --symmetry off`,
  'two-phase commit, 12 managers, symmetry': `${MODELS}/two-phase-commit.ts --set managers=12`,
  'two-phase commit, liveness': 'two-phase-commit --scope deep',
  'lock server, start-up': 'lock-server',
  'raft, default scopes': 'raft',
  'raft, 2 servers': 'raft --scope deep --set servers=2',
  'raft, 3 servers': 'raft --scope deep',
  'raft, 3 servers, no symmetry': 'raft --scope deep --symmetry off',
  'raft, any network, 3 terms': `raft ${ANY_NETWORK} --set maxTerm=3`,
  'raft, any network, 5 servers': `raft ${ANY_NETWORK} --set servers=5 --set maxLog=1`,
  'redis lock, timers': 'redis-lock --scope deep',
  'paxos register, 4 clients': `${MODELS}/paxos-register.ts --set clients=4`,
  'webhook, 6 deliveries': `${MODELS}/webhook.ts`,
  'Paxos, one set of messages, symmetry': `${MODELS}/paxos-tla.ts`,
  'Fast Paxos, 144 permutations': `${MODELS}/fast-paxos.ts`,
  'gossip, 720 permutations': `${MODELS}/gossip.ts`,
  'eight puzzle': `${MODELS}/eight-puzzle.ts`,
  'Paxos Commit, one set of messages': `${MODELS}/paxos-commit.ts`,
  'Sailfish, sets of records': `${MODELS}/sailfish.ts`,
  'flooding, a nested set of messages': `${MODELS}/flooding.ts`,
  "Ongaro's Raft, a bag of messages": `${MODELS}/ongaro-raft.ts --symmetry off`,
  'round-robin lock, liveness': `${MODELS}/round-robin.ts`,
  'token ring, every state initial': `${MODELS}/token-ring.ts`,
  'MongoDB reconfiguration, 3 servers': `${MODELS}/mongo-reconfig.ts`,
  'MongoDB reconfiguration, 4 servers': `${MODELS}/mongo-reconfig.ts --set servers=4 --set oplog=false`,
  'checkpoint coordination, symmetry': `${MODELS}/checkpoint.ts`,
  'Yo-Yo, every graph of 5 nodes': `${MODELS}/yoyo.ts`,
  'TCP, FIFO queues': `${MODELS}/tcp.ts`,
  'EWD687a, liveness with a bound': `${MODELS}/ewd687a.ts`,
  'bakery, PlusCal style': `${MODELS}/bakery.ts`,
  'Percolator, objects and arrays': `${MODELS}/percolator.ts`,
  'transfers, arrays with find and map': `${MODELS}/optimistic.ts --set style=2`,
  'lock server, after an edit': EDITED_SPEC,
};

/** The cases in the manual's table of benchmarks. Each shows something that the others, and the comparison with TLC, do not. */
export const DOCUMENTED_CASES: readonly string[] = [
  'two-phase commit, 9 managers',
  'two-phase commit, liveness',
  'lock server, start-up',
  'raft, default scopes',
  'raft, 2 servers',
  'raft, 3 servers',
  'raft, 3 servers, no symmetry',
  'raft, any network, 5 servers',
  'redis lock, timers',
  'Fast Paxos, 144 permutations',
  'gossip, 720 permutations',
  'bakery, PlusCal style',
];
