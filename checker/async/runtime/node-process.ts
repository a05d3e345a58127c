/** Gives each node of a network its own environment variables and host name. All other code keeps the real ones. */

import { ORIGINAL } from '../../language/sources/patch.ts';
import { realEnvironment } from '../../language/sources/real-environment.ts';
import { wrapMethod } from './patch.ts';
import { replaceExit } from './process-events.ts';
import { currentRuntime, type NodeProcess, runAsChecker } from './runtime.ts';
import { builtIn } from './shared.ts';

/** A module may save `process.env` when it is loaded, so that one object must find the variables of the running node at each access. */
function routed(real: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (Reflect.get(real, ORIGINAL)) return real;
  const env = () => currentRuntime()?.process?.env ?? real;
  const proxy: NodeJS.ProcessEnv = new Proxy(real, {
    get: (_, name) => (name === ORIGINAL ? real : Reflect.get(env(), name)),
    set(_, name, value, receiver) {
      if (receiver !== proxy) return Reflect.set({}, name, value, receiver);
      return Reflect.set(env(), name, env() === real ? value : `${value}`);
    },
    has: (_, name) => name in env(),
    ownKeys: () => Reflect.ownKeys(env()),
    deleteProperty: (_, name) => Reflect.deleteProperty(env(), name),
    defineProperty: (_, name, descriptor) => Reflect.defineProperty(env(), name, descriptor),
    getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(env(), name),
  });
  return proxy;
}

/** Call it before the user's modules load. */
export function replaceProcess(): void {
  if (builtIn === undefined) return;
  if (process.env === realEnvironment() && 'structuredClone' in globalThis) allowCloning();
  process.env = routed(process.env);
  replaceExit();
  wrapMethod(builtIn('node:os'), 'hostname', (runtime, { original }) => {
    return runtime.process?.hostname ?? original();
  });
}

/** Tests save the environment with `structuredClone`, which rejects a proxy. */
function allowCloning(): void {
  const clone = globalThis.structuredClone;
  globalThis.structuredClone = (value, options) =>
    clone(value === process.env ? { ...value } : value, options);
}

/** Lets a node also assign `process.env` and `process.exitCode` without a lasting effect, until the returned function is called. */
export function separateProcesses(): () => void {
  // A test or the command may have assigned `env` or `exit` since.
  replaceProcess();
  const { exitCode } = process;
  let { env } = process;
  const set = (value: NodeJS.ProcessEnv) => {
    const own = currentRuntime()?.process;
    if (own) own.env = { ...value };
    else env = routed(value);
  };
  Object.defineProperty(process, 'env', { get: () => env, set });
  return () => {
    Object.defineProperty(process, 'env', { value: env, writable: true });
    process.exitCode = exitCode;
  };
}

/** Gives a node a copy of the real variables. That counts as no read, because each long value would then be hidden as a secret. */
export function startProcess(hostname: string): Pick<NodeProcess, 'env' | 'hostname'> {
  // This property cannot be replaced, so an earlier execution may have set it.
  process.exitCode = undefined;
  return runAsChecker(() => {
    const env = { ...realEnvironment() };
    // A container has its host name there too.
    if (env['HOSTNAME'] === builtIn?.('node:os').hostname()) env['HOSTNAME'] = hostname;
    return { env, hostname };
  });
}
