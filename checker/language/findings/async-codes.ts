import type { FindingKind } from './finding-kind.ts';

/** The diagnostic codes for async code, with the severity and the title of each. They are part of `CODES`. */
export const ASYNC_CODES = {
  'no-task-succeeds': {
    severity: 'untested',
    needs: 'every scope',
    title: 'No task ever succeeds',
  },
  'task-throws': { severity: 'warning', needs: 'one scope', title: 'An error escapes a task' },
  'task-waits-forever': { severity: 'warning', needs: 'one scope', title: 'A task waits forever' },
  'task-cut-off': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A task exceeds the bound on its events',
  },
  'subscription-outlives-execution': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A client keeps a subscription from one execution to the next',
  },
  'inherited-setting': {
    severity: 'warning',
    needs: 'one scope',
    title: "A task gets a connection with another task's setting",
  },
  'abandoned-request': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A request may take effect after its client has gone',
  },
  'many-parallel-requests': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A task has too many parallel requests to explore their orders',
  },
  'compound-request': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A request with several statements is explored as one step',
  },
  'synchronous-calls': {
    severity: 'warning',
    needs: 'one scope',
    title: 'Calls that seem synchronous are kept in order',
  },
  'timer-never-first': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A timer never fires before a response',
  },
  'long-timer-never-first': {
    severity: 'note',
    needs: 'no scope refutes it',
    title: 'A long timer never fires while others make requests',
  },
  'clock-stands-still': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A task depends on time that never passes',
  },
  'constant-result': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A task always returns the same result',
  },
  'random-not-explored': {
    severity: 'warning',
    needs: 'one scope',
    title: 'Only one sequence of random numbers was explored',
  },
  'initial-data-in-real-time': {
    severity: 'warning',
    needs: 'one scope',
    title: "A fake's initial data does not fit the virtual clock",
  },
  'synchronous-method-replaced': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A synchronous method returns a promise during the check',
  },
  'missing-fake-member': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A task reads a member that its fake lacks',
  },
  'result-changed-in-place': {
    severity: 'warning',
    needs: 'one scope',
    title: "A task changes its copy of a fake's data, and never saves it",
  },
  'task-bypasses-client': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A task can reach a fake without its client',
  },
} as const satisfies Record<string, FindingKind>;
