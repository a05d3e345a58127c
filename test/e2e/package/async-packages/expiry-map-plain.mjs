// Without Holds: the timer of an earlier value deletes the latest one.
import { setTimeout as sleep } from 'node:timers/promises';
import ExpiryMap from 'expiry-map';

const map = new ExpiryMap(1000);
map.set('key', 1);
await sleep(0);
map.set('key', 2);
const [halfway, justExpired] = [sleep(700), sleep(1050)];
await halfway;
map.set('key', 3);
await justExpired;
console.log(`About 350 ms after the last set, the key is ${map.has('key') ? 'there' : 'gone'}.`);
