/** Warns about a boolean that `remember` records without an array. It takes `false` for "no fact", so agreement on it always holds. */

import { mapValues } from '../../../language/collections.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import { bareTrueListener } from '../../../language/model/facts.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { type AnyFunction, asWrapperOf } from '../../../language/values/wrappers.ts';
import type { SearchObserver } from '../detector.ts';

export function watchBareFacts({ model }: Configuration): SearchObserver | undefined {
  if (model.history === undefined) return undefined;
  const kinds = new Set<string>();
  const note = (kind: string) => void kinds.add(kind);
  const wrap = <Fn extends AnyFunction>(fn: Fn) =>
    asWrapperOf(fn, (...args) => bareTrueListener.with(note, () => fn(...args)));
  return {
    instrument(configuration) {
      const { model: inner } = configuration;
      if (inner.history === undefined) return configuration;
      const observers = mapValues(inner.history.observers, (fn) => fn && wrap(fn));
      return { ...configuration, model: { ...inner, history: { ...inner.history, observers } } };
    },
    conclude: () => Array.from(kinds, bareFactFinding),
  };
}

const bareFactFinding = (kind: string): Finding => ({
  code: 'bare-boolean-fact',
  subject: kind,
  seen: `remember records true in ${kind}, but can never record false there, which means "no fact".`,
  why: 'A property then sees only one of the two values, so agreement on them always holds.',
  remedy: 'Put the fact into an array: condition && [fact].',
});
