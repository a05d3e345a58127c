/**
 * Guards the plain copies of class instances in the states and messages of mutable roles. A copy lacks the getters and methods of its
 * class, so a function that used one would silently get undefined, or the behaviour of `Object`. The guard is a proxy that is part of the
 * value, so it sees every call.
 */

import { DynamicVariable } from '../../dynamic-variable.ts';
import { ModelError } from '../../errors.ts';
import { captureIsCalledByUser } from '../../findings/stack.ts';
import { HIDDEN_FIELD } from '../../values/json.ts';
import { isObjectLiteral } from '../../values/malformed-values.ts';

/** The guards are off by default, because the checker and services treat copies as plain data. */
export const areGuardsOn = new DynamicVariable(false);

function rejectRead(subject: string): never {
  const remedy = "Read only the copy's fields, or give the role view: 'object'.";
  // The cause supplies the stack.
  throw new ModelError(`reads ${subject}. ${remedy}`, { cause: new Error() });
}

/** Whether a class or one of its superclasses, other than `Object`, defines a member. */
const defines = (prototype: object, name: string | symbol): boolean =>
  Object.getPrototypeOf(prototype) !== null &&
  (Object.hasOwn(prototype, name) || defines(Object.getPrototypeOf(prototype), name));

function guardForClass(prototype: object): ProxyHandler<object> {
  const reject = (member: string) =>
    rejectRead(`${member} of a plain copy of an instance of ${prototype.constructor.name}`);
  function get(fields: object, name: string | symbol): unknown {
    if (areGuardsOn.value && !Object.hasOwn(fields, name) && defines(prototype, name)) {
      // Libraries read the constructor and the tag to recognise plain data. The engine reads a whole local state on the user's behalf.
      if (name !== 'constructor' && name !== Symbol.toStringTag)
        reject(`"${String(name)}", which is a getter or a method,`);
      if (name === 'constructor' && (HIDDEN_FIELD in fields || captureIsCalledByUser(get)()))
        reject('the class');
    }
    return Reflect.get(fields, name);
  }
  function getPrototypeOf(): object {
    // Optimised code evaluates `instanceof` without calling `Symbol.hasInstance`.
    const callees = [Function.prototype[Symbol.hasInstance], getPrototypeOf];
    if (areGuardsOn.value && callees.some((callee) => captureIsCalledByUser(callee)()))
      reject('the class');
    return Object.prototype;
  }
  // A test for a method, as in `'promote' in state`, is a read of it.
  const has = (fields: object, name: string | symbol) =>
    name in fields || (typeof name === 'string' && get(fields, name) !== undefined);
  return { get, has, getPrototypeOf };
}

const handlers = new WeakMap<object, ProxyHandler<object>>();

function guard<Fields extends object>(fields: Fields, handler?: ProxyHandler<object>): Fields {
  if (handler === undefined) return fields;
  const copy = new Proxy<Fields>(fields, handler);
  handlers.set(copy, handler);
  return copy;
}

/** The plain copy of an object, from its converted fields. It is guarded if the object has a class. */
export const asCopyOf = <Fields extends object>(original: object, fields: Fields): Fields =>
  isObjectLiteral(original)
    ? fields
    : guard(fields, guardForClass(Object.getPrototypeOf(original)));

/** Gives an object the guard, if any, of the one from which it is derived. */
export const withGuardOf = <Fields extends object>(source: object, fields: Fields): Fields =>
  guard(fields, handlers.get(source));

function getOmitted(fields: object, name: string | symbol): unknown {
  if (
    areGuardsOn.value &&
    typeof name === 'string' &&
    !(name in fields) &&
    captureIsCalledByUser(getOmitted)()
  )
    rejectRead(
      `"${name}" of a function, a list of processes or a back reference, which a copy omits`,
    );
  return Reflect.get(fields, name);
}

/** What a copy has in place of a value that cannot be copied. It must not be undefined, which would pass for an absent value. */
export const OMITTED = guard(Object.freeze({ omitted: true }), { get: getOmitted });
