import { MODELS } from '../cases.ts';

/** One model, with the same states and properties for each checker. */
export interface PeerCase {
  /** The arguments of `npm run check`. */
  readonly holds: string;
  /** The name of a `.tla` and a `.cfg` file. Each is taken from this folder, or else from the folder `example` of tlaplus/Examples. */
  readonly tlc: { readonly module: string; readonly example?: string };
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
    tlc: { module: 'MongoReconfig' },
  },
  'liveness: token ring': {
    holds: `${MODELS}/token-ring.ts`,
    tlc: { module: 'TokenRing', example: 'ewd426' },
  },
  'one set of messages: Paxos': {
    holds: `${MODELS}/paxos-tla.ts --symmetry off`,
    tlc: { module: 'Paxos' },
  },
  'sets of records: Sailfish': {
    holds: `${MODELS}/sailfish.ts`,
    tlc: { module: 'TLCSailfish1', example: 'dag-consensus' },
  },
  'one value: eight puzzle': {
    holds: `${MODELS}/eight-puzzle.ts`,
    tlc: { module: 'EightPuzzle' },
    spin: { file: 'eight-puzzle.pml', options: '-w20 -m200000' },
  },
};
