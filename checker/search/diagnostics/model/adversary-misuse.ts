/** Warns of functions that expect differences which an `adversary` never offers: between the messages of a certificate, or between traitors. */

import { getOrCreate, range } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import { adversaryOf, type Certificate } from '../../../language/model/adversary/definition.ts';
import { RECEIPT } from '../../../language/model/adversary/steps.ts';
import { type Message, Step, toAlternatives } from '../../../language/model/effects.ts';
import type { Delivered } from '../../../language/model/role.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import type { AnyFunction } from '../../../language/values/wrappers.ts';
import { functionLocation } from '../../reflection/function-location.ts';
import type { RoleFunction, SearchObserver } from '../detector.ts';

interface HandlerCall {
  readonly fn: AnyFunction;
  readonly local: unknown;
  readonly message: Delivered<Message>;
  readonly context: unknown;
}

/** The number of calls of each handler that are examined after the search. */
const SAMPLE_SIZE = 500;

/** Samples the calls of handlers that have a result: those of the adversary, and those that receive a message of one of several traitors. */
export function watchAdversaryMisuse({ model }: Configuration): SearchObserver | undefined {
  const adversary = adversaryOf(model);
  if (adversary === undefined) return undefined;
  const { traitors, certificates } = adversary;
  const quorums = new Map<string, number>();
  const signatures = new Map<string, HandlerCall[]>();
  const lies = new Map<string, HandlerCall[]>();
  const record = ({ role, fn }: RoleFunction, args: never[], outcome: unknown): void => {
    const [local, message, context] = args;
    const call: HandlerCall = { fn, local, message: message!, context };
    const { kind, from } = call.message;
    if (kind === RECEIPT)
      quorums.set(Reflect.get(call.message, 'name'), Reflect.get(call.message, 'signers'));
    const isSignature = role === adversary.name;
    if (!isSignature && (from.role !== adversary.name || traitors < 2)) return;
    const calls = getOrCreate(isSignature ? signatures : lies, `${role} ${kind}`, () => []);
    if (calls.length < SAMPLE_SIZE && toAlternatives(outcome).length > 0) calls.push(call);
  };
  return {
    listenTo: (target) => (target.isHandler ? (...call) => record(target, ...call) : undefined),
    conclude: () => [
      ...[...quorums].flatMap(([name, quorum]) => {
        const calls = signatures.get(`${adversary.name} ${certificates[name]!.of}`) ?? [];
        return findMissingSame(name, certificates[name]!, quorum, calls);
      }),
      ...[...lies].flatMap(([handler, calls]) => findMergedTraitors(handler, traitors, calls)),
    ],
  };
}

/**
 * Warns if `justifies` uses any message but its first, although only equal ones can form its certificate.
 * @param calls those in which the adversary accepted a message of the certificate's kind
 */
function findMissingSame(
  name: string,
  certificate: Certificate,
  quorum: number,
  calls: readonly HandlerCall[],
): readonly Finding[] {
  const signed = uniqueBy(
    calls.map(({ message: { from: _, ...message } }) => message),
    canonicalKey,
  );
  if (
    certificate.same ||
    signed.length < 2 ||
    !signed.some((message) => usesCopies(certificate, message, quorum))
  )
    return [];
  return [
    {
      code: 'certificate-without-same',
      subject: name,
      location: functionLocation(certificate.justifies),
      seen: `The justifies of the certificate ${name} uses several "${certificate.of}" messages, but without same they are always equal.`,
      why: 'Every attack in which the signers say different things is missing from the search.',
      remedy:
        'List the fields in which they must agree in same. If they must be equal, use only the first.',
    },
  ];
}

function usesCopies(certificate: Certificate, message: Message, quorum: number): boolean {
  let isRead = false;
  const get = (target: Message, field: PropertyKey): unknown => {
    isRead = true;
    return Reflect.get(target, field);
  };
  const copies = range(1, quorum).map(() => new Proxy({ ...message }, { get }));
  // The key reads the copies that the result passes on.
  ignoringErrors(() => canonicalKey(certificate.justifies(message, ...copies)));
  return isRead;
}

/** Warns if a handler would tell a second traitor from the first, because both arrive with the adversary's `from`. */
function findMergedTraitors(
  handler: string,
  traitors: number,
  calls: readonly HandlerCall[],
): readonly Finding[] {
  const call = calls.find((one) => ignoringErrors(() => dependsOnSender(one)));
  if (call === undefined) return [];
  return [
    {
      code: 'traitors-count-once',
      subject: handler,
      location: functionLocation(call.fn),
      seen: `The handler of "${call.message.kind}" records its sender, but all ${traitors} traitors have the same from.`,
      why: 'A process that counts senders sees only one traitor, so every attack that needs more is missing from the search.',
      remedy: 'Send the messages to the adversary, and let a certificate count them.',
    },
  ];
}

function dependsOnSender({ fn, local, message, context }: HandlerCall): boolean {
  const [first, second] = ProcessId.forRole(message.from.role, 2).map((from) => {
    const outcome: unknown = Reflect.apply(fn, undefined, [local, { ...message, from }, context]);
    return canonicalKey(toAlternatives(outcome).map((step) => step instanceof Step && step.next));
  });
  return first !== second;
}
