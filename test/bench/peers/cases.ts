import { MODELS } from '../cases.ts';

/** The repositories with TLC's models, by the option that gives the path of a checkout. */
export const CHECKOUTS = {
  examples: 'tlaplus/Examples',
  raft: 'ongardie/raft.tla',
  pingcap: 'pingcap/tla-plus',
} as const;

/** One model, with the same states and properties for each checker. */
export interface PeerCase {
  /** The arguments of `npm run check`. */
  readonly holds: string;
  /** Set if it uses symmetry. TLC trusts the declaration, so Holds also runs with `--symmetry on`, which only samples it. */
  readonly isSymmetric?: true;
  /** The name of a `.tla` and a `.cfg` file. Files are taken from this folder, or else from `folder` in a checkout. */
  readonly tlc: {
    readonly module: string;
    /** The name of the `.cfg` file, if it differs from the module's. */
    readonly config?: string;
    readonly checkout?: keyof typeof CHECKOUTS;
    readonly folder?: string;
  };
  /** A file in this folder, and the options that fit the verifier's hash table and stack to it. */
  readonly spin?: { readonly file: string; readonly options: string };
}

/** The cases of `--peers`, by name. */
export const PEER_CASES: Readonly<Record<string, PeerCase>> = {
  'safety: two-phase commit': {
    holds: `${MODELS}/two-phase-commit.ts --set managers=8 --symmetry off`,
    tlc: { module: 'TwoPhaseCommit' },
    spin: { file: 'two-phase-commit.pml', options: '-w23' },
  },
  'symmetry: MongoDB reconfiguration': {
    holds: `${MODELS}/mongo-reconfig.ts --set servers=4 --set oplog=false`,
    isSymmetric: true,
    tlc: { module: 'MongoReconfig' },
  },
  'liveness: round-robin lock': {
    holds: `${MODELS}/round-robin.ts`,
    tlc: { module: 'RoundRobin' },
  },
  'many initial states: token ring': {
    holds: `${MODELS}/token-ring.ts`,
    tlc: { module: 'TokenRing', checkout: 'examples', folder: 'specifications/ewd426' },
  },
  'one set of messages: Paxos': {
    holds: `${MODELS}/paxos-tla.ts --symmetry off`,
    tlc: { module: 'Paxos' },
  },
  "a bag of messages: Ongaro's Raft": {
    holds: `${MODELS}/ongaro-raft.ts --symmetry off`,
    tlc: { module: 'MCraft', checkout: 'raft' },
  },
  'sets of records: Sailfish': {
    holds: `${MODELS}/sailfish.ts`,
    tlc: { module: 'TLCSailfish1', checkout: 'examples', folder: 'specifications/dag-consensus' },
  },
  'many variables: checkpoint coordination': {
    holds: `${MODELS}/checkpoint.ts`,
    isSymmetric: true,
    tlc: {
      module: 'MCCheckpointCoordination',
      checkout: 'examples',
      folder: 'specifications/CheckpointCoordination',
    },
  },
  'mailboxes: Yo-Yo': {
    holds: `${MODELS}/yoyo.ts`,
    tlc: { module: 'YoYoAllGraphs', checkout: 'examples', folder: 'specifications/YoYo' },
  },
  'FIFO queues: TCP': {
    holds: `${MODELS}/tcp.ts`,
    tlc: { module: 'BoundedTcp', checkout: 'examples', folder: 'specifications/tcp' },
  },
  'liveness with a bound: EWD687a': {
    holds: `${MODELS}/ewd687a.ts`,
    tlc: { module: 'BoundedEWD687a', checkout: 'examples', folder: 'specifications/ewd687a' },
  },
  'objects and arrays: Percolator': {
    holds: `${MODELS}/percolator.ts`,
    tlc: { module: 'MCPercolator', checkout: 'pingcap', folder: 'Percolator' },
  },
  'one value: eight puzzle': {
    holds: `${MODELS}/eight-puzzle.ts`,
    tlc: { module: 'EightPuzzle' },
    spin: { file: 'eight-puzzle.pml', options: '-w20 -m200000' },
  },
};

/** Real code has no model for TLC. */
export interface ParallelCase extends Partial<PeerCase> {
  readonly holds: string;
  /** The folder of the file in `holds`, if that needs the packages of the folder's `package.json`. */
  readonly project?: string;
}

/** The cases of `--parallel`, by name. Each takes Holds over half a minute in one thread. */
export const PARALLEL_CASES: Readonly<Record<string, ParallelCase>> = {
  'objects and arrays: saga': {
    holds: `${MODELS}/saga.ts --set orders=4,depth=6`,
    tlc: { module: 'Saga' },
  },
  'MongoDB reconfiguration, with `--symmetry on`': {
    holds: `${MODELS}/mongo-reconfig.ts --set servers=4,oplog=false,maxTerm=3 --symmetry on`,
    tlc: { module: 'MongoReconfig', config: 'LongMongoReconfig' },
  },
  'real code: a chat on ws': { holds: 'chat.mts', project: 'test/e2e/package/network-packages' },
  'real code: Paxos on node:net': { holds: `${MODELS}/paxos-cluster.ts --set partition=1` },
};
