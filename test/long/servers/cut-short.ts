// A check that sends some SQL, and then sends itself a signal.
import pg from 'pg';
import { postgres } from '../../../checker/systems/programs/servers/server.ts';
import { ByHand } from './by-hand.ts';

const [url = '', sql = '', signal] = process.argv.slice(2);
process.env['TMPDIR'] = process.env['BACKUPS'];

await ByHand.run({ db: postgres(url) }, async (hand) => {
  await hand.step(hand.start('ann', () => new pg.Pool({ connectionString: url }).query(sql)));
  process.kill(process.pid, signal);
  await new Promise(() => undefined);
});
