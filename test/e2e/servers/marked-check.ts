// A check that prints a line once it has begun, and then waits for a signal.
import { postgres } from '../../../checker/async/servers/server.ts';
import { ByHand } from './by-hand.ts';

const [url = '', mode] = process.argv.slice(2);
process.env['TMPDIR'] = process.env['BACKUPS'];

await ByHand.run({ db: postgres(url, mode === 'reset' ? { reset: () => {} } : {}) }, async () => {
  console.log('begun');
  await new Promise(() => undefined);
});
