/** The scopes of `raft` that only `--all` and `--scope` search, and the faults that they share with the default ones. */

export const anyNetwork = { network: 'any', crash: 'unlimited', restart: 'unlimited' } as const;

/** The settings under which the spec's order of writes holds, and a wrong one fails. */
export const tornWrites = { ...anyNetwork, tornWrite: 'unlimited' } as const;

/** 'any network' and 'four servers' cover every execution of these scopes, which confirm the result with another kind of search. */
const confirmingScopes = {
  'logs that diverge': { maxTerm: 3, maxLog: 2 },
  'each fault once': { loss: 1, duplication: 1, crash: 1, restart: 1 },
  'elections that overlap': { maxLog: 0, inFlight: 4 },
  'an even number of servers': { servers: 4, maxTerm: 1, maxLog: 0, inFlight: 5, duplication: 2 },
  'an entry in two of four servers': { servers: 4, maxTerm: 1, inFlight: 3 },
  'a candidate of four fails, and tries again': { servers: 4, maxLog: 0, inFlight: 3, loss: 2 },
  'heartbeats to followers that lag': { heartbeats: true, maxLog: 2 },
  'replies to an earlier term': { inFlight: 3, crash: 1, restart: 1, network: 'fifo' },
  deep: { maxLog: 2, loss: 1, duplication: 1, crash: 1, restart: 1 },
} as const;

export const deepScopes = {
  ...confirmingScopes,
  'an old entry is replicated in a later term, as in figure 8': { maxTerm: 5 },
  'different commands': { commands: 2 },
  // 'a long log' has one message in flight, so none of its requests overtakes another.
  'a long log, under any network': { ...anyNetwork, servers: 2, commands: 2, maxLog: 3 },
  'five servers': { ...anyNetwork, servers: 5, maxTerm: 3, maxLog: 1 },
  'torn writes': tornWrites,
  'deep any network': { ...anyNetwork, maxTerm: 4, maxLog: 2 },
} as const;
