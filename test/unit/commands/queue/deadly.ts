import { behaviour, type Spec, spec, system } from '../../../../checker/index.ts';

// A model may not read the id, and a variable with it would differ between the command and the worker.
Reflect.set(globalThis, 'deadlyPid', process.pid);

const deadly = system({
  name: 'deadly',
  define: () =>
    behaviour<{ readonly at: number }>(
      { at: 0 },
      { kill: () => process.kill(Reflect.get(globalThis, 'deadlyPid'), 'SIGKILL') && { at: 1 } },
    ),
});

/** A model that kills the process which searches it, as the system does when memory runs out. */
export const deadlySpec: Spec = spec(deadly, { about: 'it kills', properties: [] });
