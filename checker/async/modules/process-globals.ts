import { getOrCreate } from '../../language/collections.ts';
import { currentRuntime } from '../runtime/runtime.ts';
import { shared } from '../runtime/shared.ts';

// Modules often keep a singleton on `globalThis`. Real processes do not share it, so each virtual one has its own value of every global
// variable that fresh modules have created.

const { names, values } = shared('holds.processGlobals', () => ({
  names: new Set<PropertyKey>(),
  /** By the host (virtual environment) of a process, or by `globalThis` outside all processes. */
  values: new WeakMap<object, Map<PropertyKey, unknown>>(),
}));

const ownValues = () => getOrCreate(values, currentRuntime()?.host ?? globalThis, () => new Map());

/** The accessor is on the real global object, so that the bare name of the variable works, too. */
function declare(name: PropertyKey): void {
  names.add(name);
  Reflect.defineProperty(globalThis, name, {
    get: () => ownValues().get(name),
    set: (value) => ownValues().set(name, value),
    configurable: true,
  });
}

/** The value of `globalThis` and `global` in fresh modules. */
export const processGlobals: object = new Proxy(globalThis, {
  get: (real, name) => Reflect.get(real, name),
  has: (real, name) => (names.has(name) ? ownValues().has(name) : name in real),
  set(real, name, value) {
    if (!(name in real)) declare(name);
    return Reflect.set(real, name, value);
  },
  deleteProperty(real, name) {
    if (!names.has(name)) return Reflect.deleteProperty(real, name);
    ownValues().delete(name);
    return true;
  },
});
