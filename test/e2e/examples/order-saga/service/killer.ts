// Kills the service just before or just after a random commit.
import { Client } from 'pg';

let commits = Math.random() * 100;
const { query } = Client.prototype;
const die = () => process.kill(process.pid, 'SIGKILL');

Client.prototype.query = function (this: Client, ...args: unknown[]) {
  const isLast = args[0] === 'commit' && --commits < 0;
  if (isLast && process.env['KILL'] === 'before commit') die();
  const result = Reflect.apply(query, this, args);
  return isLast ? result.then(die) : result;
};
