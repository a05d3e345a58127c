/**
 * Returns a singleton that all copies of Holds in a process share. A program may load Holds twice, but the globals must be patched only
 * once.
 */
export function shared<Value>(name: string, make: () => Value): Value {
  const key = Symbol.for(`${name}()`);
  if (!Reflect.has(globalThis, key)) {
    const value = make();
    // Jest empties the global objects of a finished test file, whose hooks may still run.
    Reflect.set(globalThis, key, () => value);
  }
  return Reflect.get(globalThis, key)();
}
