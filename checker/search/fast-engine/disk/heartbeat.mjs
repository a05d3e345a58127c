// Touches the lock file of a `--disk` folder periodically, to show other processes that its owner is alive. It runs in its own thread,
// because the search may block the main thread for minutes.
import { utimesSync } from 'node:fs';
import { workerData } from 'node:worker_threads';

const { file, interval } = workerData;
const beats = setInterval(() => {
  const now = new Date();
  try {
    utimesSync(file, now, now);
  } catch (error) {
    // Another process has taken over.
    if (error.code === 'ENOENT') clearInterval(beats);
  }
}, interval);
