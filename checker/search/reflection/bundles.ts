/**
 * Interprets the names in a function of the command. The bundler makes them unique within the bundle of Holds and within that of the user,
 * so a name at the top of one says nothing about a function of the other.
 */

import { getOrCreate } from '../../language/collections.ts';
import { scriptIdOf, scriptPositionOf, useUserScript } from './closure-inspection.ts';
import { syntaxOf } from './function-syntax.ts';

export type BundleName = 'holds' | 'user';

export interface RunningBundle {
  readonly script: string;
  /** Any function that it defines. */
  readonly closure: object;
}

interface Bundles extends Readonly<Record<BundleName, RunningBundle>> {
  /** The user's name for a variable in a line, counted from 1; undefined unless the bundler has renamed it. */
  sourceName(name: string, line: number): string | undefined;
}

/** Undefined outside the command. */
let bundles: Bundles | undefined;

export function useBundles(running: Bundles): void {
  bundles = running;
  useUserScript(running.user.closure);
}

const bundlesBySource = new Map<string, BundleName | 'both'>();

/** The bundle that defines a function. One from neither counts for Holds, since it cannot name the user's variables either. */
export function bundleOf(fn: object): BundleName {
  if (bundles === undefined) return 'holds';
  const { holds, user } = bundles;
  const source = Function.prototype.toString.call(fn);
  // The inspector takes milliseconds for each closure, so it is asked last. Only the user's functions have probes.
  const bundle = getOrCreate(bundlesBySource, source, () => {
    if (syntaxOf(fn)?.freeNames.includes('$holdsRan')) return 'user';
    if (!user.script.includes(source)) return 'holds';
    return holds.script.includes(source) ? 'both' : 'user';
  });
  if (bundle !== 'both') return bundle;
  return scriptIdOf(fn) === scriptIdOf(user.closure) ? 'user' : 'holds';
}

const firstLinesBySource = new Map<string, number>();

/** The name that the user gave to an outer variable of a function. The bundler adds a number to a name that is taken. */
export function sourceNameIn(fn: object, name: string): string {
  if (!/\d$/.test(name) || bundleOf(fn) !== 'user') return name;
  const source = Function.prototype.toString.call(fn);
  const first = getOrCreate(
    firstLinesBySource,
    source,
    () => (scriptPositionOf(fn, sourceNameIn)?.lineNumber ?? 0) + 1,
  );
  const names = source.split('\n').map((_, row) => bundles?.sourceName(name, first + row));
  return names.find((found) => found !== undefined) ?? name;
}
