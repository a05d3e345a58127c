import { check } from 'holds/check';
import { lockServerSpec } from '../specs/lock-server.ts';

const { verdict, states, counterexample } = await check(lockServerSpec, { set: { clients: 2 } });
console.log(counterexample?.text ?? `${verdict}: ${states} states`);
process.exitCode = verdict === 'HOLDS' ? 0 : 1;
