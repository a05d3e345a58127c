/** Declares the adversary of a signed protocol: one process that stands for all traitors, and assembles certificates from signed messages. */

import {
  a,
  aFunction,
  aString,
  either,
  fields,
  listOf,
  optional,
  recordOf,
  validateArguments,
} from '../../validators.ts';
import type { Message } from '../effects.ts';
import type { ModelInstance } from '../instance.ts';
import type { Role } from '../role.ts';

/** A quorum of signed messages of one kind, and the messages that it justifies. */
export interface Certificate<M extends Message = Message, Signed extends Message = M> {
  /** The kind of the signed messages. */
  readonly of: Signed['kind'];
  /** The number of different signers, including traitors. If a function calls a rule, traces show where a variant changes it. */
  readonly quorum: number | (() => number);
  /** The fields in which the signed messages must agree. Default: all. */
  readonly same?: readonly (keyof Signed & string)[];
  /** Every message that a quorum justifies. It receives one message for each signer, and is tried with every order of them. */
  justifies(...signed: [Signed, ...Signed[]]): readonly M[];
}

/** Everything that the traitors of a protocol can say. */
export interface AdversaryDefinition<M extends Message = Message> {
  /** The number of signing keys that the adversary holds. The other roles count only the correct processes. */
  readonly traitors: number;
  /** Every message that needs no signature of a correct process. */
  readonly invents?: () => readonly M[];
  /** The certificates, by the names that traces and warnings use. */
  readonly certificates: {
    readonly [name: string]: {
      [Kind in M['kind']]: Certificate<M, M & { readonly kind: Kind }>;
    }[M['kind']];
  };
}

/** A symbol survives the copies that are made of a role, and is not a field that users could write. */
const DEFINITION = Symbol('adversary');

type MarkedRole = Pick<Role<unknown>, 'initial'> & { readonly [DEFINITION]?: AdversaryDefinition };

export const A_QUORUM = a(
  'a positive integer',
  (value) => Number.isInteger(value) && Number(value) > 0,
);

const ADVERSARY = fields({
  traitors: a('an integer from 0', (value) => Number.isInteger(value) && Number(value) >= 0),
  invents: optional(aFunction),
  certificates: recordOf(
    fields({
      of: aString,
      quorum: either('a positive integer, or a function that returns one', A_QUORUM, aFunction),
      same: optional(listOf(aString)),
      justifies: aFunction,
    }),
  ),
});

/**
 * Creates the entry of `roles` that plays all traitors of a protocol with signed messages. Correct processes send it whatever they sign.
 * It can equivocate, stay silent and reuse signatures, but cannot forge one. The spec needs `network: 'any'`.
 *
 * `adversary: adversary<Message>({ traitors, invents, certificates })`
 *
 * @param definition the number of `traitors`, the messages that the adversary `invents`, and the `certificates` that it assembles from
 * signed messages
 */
export function adversary<M extends Message>(
  definition: AdversaryDefinition<M>,
): { readonly count: 1; readonly role: { readonly initial: () => unknown } } {
  validateArguments('adversary', { definition: ADVERSARY }, { definition });
  // The protocol adds the handlers, which depend on its other roles: see `withAdversarySteps`.
  const role = { initial: () => null, [DEFINITION]: definition };
  return { count: 1, role };
}

/** Undefined for the role of correct processes. */
export const adversaryDefinitionOf = (role: MarkedRole): AdversaryDefinition | undefined =>
  role[DEFINITION];

/** The adversary of a model, with the name of its role, which is also that of its process. */
export function adversaryOf({ roles }: Pick<ModelInstance, 'roles'>) {
  return Object.entries(roles).flatMap(([name, role]) => {
    const definition = adversaryDefinitionOf(role);
    return definition ? [{ name, ...definition }] : [];
  })[0];
}
