// The groups of situations that the gate runs. They are mostly broken programs, which show a wrong pass, and whose searches end early.
import { realClocks, timeouts } from './clock-situations.ts';
import { exactColumns, exactKeys } from './data-situations.ts';
import { savedWithoutTimerSteps, shortTimers } from './event-loop-situations.ts';
import { lifetimes, lifetimesFromSetup } from './expiry-situations.ts';
import { deadSessions, lateCommands, lateCommits } from './half-open-situations.ts';
import { heartbeatInRedis, timeInPostgres, timeInRedis } from './late-start-situations.ts';
import { deadlocks, locks, singleStatements } from './postgres-situations.ts';
import { crashes, guards, lostResponses, nodeFeatures, secrets } from './process-situations.ts';
import { counters, randomIds, waits } from './redis-situations.ts';
import { serialErrorsOfRedis, serialOutcomes } from './serializable-situations.ts';
import { overtakingMessages } from './session-situations.ts';
import {
  invalidStatements,
  pendingTimers,
  warmCaches,
  weakProperties,
} from './unchecked-situations.ts';

export const CHOSEN = {
  realClocks,
  timeouts,
  exactColumns,
  exactKeys,
  savedWithoutTimerSteps,
  shortTimers,
  lifetimes,
  lifetimesFromSetup,
  deadSessions,
  lateCommands,
  lateCommits,
  timeInPostgres,
  timeInRedis,
  heartbeatInRedis,
  deadlocks,
  locks,
  singleStatements,
  crashes,
  guards,
  lostResponses,
  nodeFeatures,
  secrets,
  counters,
  randomIds,
  waits,
  serialErrorsOfRedis,
  serialOutcomes,
  overtakingMessages,
  invalidStatements,
  pendingTimers,
  warmCaches,
  weakProperties,
};

/** The groups that are left for the night. */
export const withoutChosen = <Group>(groups: Readonly<Record<string, Group>>) =>
  Object.fromEntries(Object.entries(groups).filter(([name]) => !(name in CHOSEN)));
