/** The program that `holds worker` starts. */

import { startWorker } from './worker.ts';

startWorker();
