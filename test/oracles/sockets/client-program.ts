// The program of a client that can be killed. It prints each event synchronously, so that SIGKILL loses none.
import { writeSync } from 'node:fs';
import { Endpoint } from './endpoint.ts';
import { now } from './history.ts';
import type { SocketOperation } from './script.ts';

const client = new Endpoint(JSON.parse(process.argv.at(-1) ?? ''), (event) =>
  writeSync(1, `${JSON.stringify({ event, time: now() })}\n`),
);

process.on('message', async (operation: SocketOperation) =>
  process.send?.(await client.perform(operation)),
);
process.on('disconnect', () => process.exit());
