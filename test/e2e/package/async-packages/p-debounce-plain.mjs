// Without Holds: a call that finishes removes the abort listener of the next one, which then runs after the abort.
import { setTimeout as sleep } from 'node:timers/promises';
import pDebounce from 'p-debounce';

const controller = new AbortController();
const { signal } = controller;

/** @param {string} text */
async function save(text) {
  console.log(`Saving "${text}" ${signal.aborted ? 'after' : 'before'} the abort.`);
  await sleep(100);
}

const saveSoon = pDebounce(save, 200, { signal });
const first = saveSoon('a');
// The second call comes while the first one is saving.
await sleep(200);
const second = saveSoon('ab');
await first;
controller.abort();
await second;
