// @ts-check
/** Selects the saved traces that the package ships with its examples. A check replays them instead of searching for each planted bug. */

import { readFileSync } from 'node:fs';
import { namesIn } from '../init/project/project-files.mjs';

/** The traces of the whole catalogue would make the package much larger. */
const CLASSICS = ['raft', 'paxos', 'two-phase-commit', 'fencing'];

/** The paths of the traces of these specs' variants. */
export const exampleTraces = () =>
  CLASSICS.map((name) => `counterexamples/${name}`)
    .flatMap((folder) => namesIn(folder).map((name) => `${folder}/${name}`))
    .filter((path) => path.endsWith('.json') && JSON.parse(readFileSync(path, 'utf8')).variant);
