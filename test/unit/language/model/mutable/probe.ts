import { expect, test } from 'vitest';
import { type Checked, check } from '../../../../../checker/commands/library/check.ts';
import {
  each,
  invariant,
  type MutableContext,
  type MutableRole,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import { ModelError } from '../../../../../checker/language/errors.ts';

export interface Note {
  readonly kind: 'note';
  readonly list?: number[];
  readonly buffer?: Buffer;
  readonly bytes?: Uint8Array;
  readonly payload?: unknown;
}

export type Context = MutableContext<Note, 'p', 'alarm', never>;
export type Probed<Live> = MutableRole<Live, object, Note, 'alarm', Context>;

export const { mutableRole, protocol, send } = vocabulary<Note, 'p', 'alarm'>();

export interface Setting {
  readonly count?: number;
  readonly symmetric?: boolean;
  readonly crashes?: boolean;
}

/** Checks that the field `bad` of no process becomes true. */
export function checked<Live extends object>(
  role: Probed<Live>,
  { count = 1, symmetric = false, crashes = false }: Setting = {},
): Promise<Checked> {
  const model = protocol({
    name: 'probe',
    roles: () => ({ p: { count, symmetric, role: mutableRole<Live, object>(Object(role)) } }),
  });
  const faults = crashes ? { crash: 1, restart: 1 } : {};
  const isGood = (local: object) => Reflect.get(local, 'bad') !== true;
  const probe = spec(model, {
    about: 'a probe',
    faults,
    properties: [invariant('ok', each('p', isGood))],
  });
  return check(probe, { limits: { states: 3000 } });
}

/** `violated`, `holds in 4 states`, or `rejected: ` and the message. */
export async function verdictOn<Live extends object>(
  role: Probed<Live>,
  setting?: Setting,
): Promise<string> {
  try {
    const { outcome, states, counterexample } = await checked(role, setting);
    if (counterexample && counterexample.property !== 'ok') return `throws: ${counterexample.text}`;
    return outcome === 'holds' ? `holds in ${states} states` : outcome;
  } catch (error) {
    if (error instanceof ModelError) return `rejected: ${error.message}`;
    throw error;
  }
}

/** Declares a test of the verdict on a small role, which tries to mislead the copying of objects. */
export function probe<Live extends object>(
  name: string,
  expected: string | RegExp,
  role: Probed<Live>,
  setting?: Setting,
): void {
  test(name, async () => expect(await verdictOn(role, setting)).toMatch(expected));
}

export const VIOLATED = /^violated$/;
