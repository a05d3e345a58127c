// Runs each program three times in plain Node.js, and rewrites orders.json: npx tsx test/oracles/real-orders/record.ts
import { writeFileSync } from 'node:fs';
import { Redis } from 'ioredis';
import { endServers, redisServer } from '../../support/servers.ts';
import { PROGRAMS, run } from './programs.ts';

const client = new Redis((await redisServer()).port, '127.0.0.1');
const orders: Record<string, readonly string[]> = {};
for (const { name, program } of PROGRAMS) {
  const once = () => run(program, () => client.get('k'));
  orders[name] = [await once(), await once(), await once()];
}
writeFileSync(new URL('orders.json', import.meta.url), JSON.stringify(orders));
client.disconnect();
await endServers();
