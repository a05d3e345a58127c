import { wrapProperty } from '../../../language/property/wrap-predicates.ts';
import { isWatched } from '../../../language/purity/watched-run.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { type AnyFunction, asWrapperOf } from '../../../language/values/wrappers.ts';

/** Lets `call` make every call of the user's predicates, except in a watched run. Their last argument is the world, or an object that contains it. */
export const wrapCallsOfProperties =
  (call: (property: string, fn: AnyFunction, args: never[]) => unknown) =>
  (configuration: Configuration): Configuration => ({
    ...configuration,
    properties: configuration.properties.map((property) =>
      wrapProperty(property, (fn) =>
        asWrapperOf(fn, (...args) => (isWatched() ? fn(...args) : call(property.name, fn, args))),
      ),
    ),
  });
