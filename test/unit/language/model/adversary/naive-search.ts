/** The oracle for `adversary`: a search that keeps the set of all signed messages, and tries every sequence of signers on it. */

import type { Message } from '../../../../../checker/index.ts';
import { getOrCreate, groupBy, range } from '../../../../../checker/language/collections.ts';
import {
  type AdversaryDefinition,
  adversaryOf,
  type Certificate,
} from '../../../../../checker/language/model/adversary/definition.ts';
import { afterCrash } from '../../../../../checker/language/model/disk.ts';
import { Step } from '../../../../../checker/language/model/effects.ts';
import type { Configuration } from '../../../../../checker/language/spec/configuration.ts';
import { canonicalKey } from '../../../../../checker/language/values/canonical-key.ts';
import { uniqueBy } from '../../../../../checker/language/values/sort-by-key.ts';
import { contextOf } from '../../../../../checker/search/semantics/process-step.ts';

type Messages = readonly Message[];

/** Equal messages whose fields are in another order count as two, which is harmless. */
const distinct = (messages: Messages): Messages =>
  uniqueBy(messages, (message) => JSON.stringify(message));

/** Every sequence of messages by this many different signers. */
const sequencesOf = (signers: readonly Messages[], length: number): readonly Messages[] =>
  length === 0
    ? [[]]
    : signers.flatMap((messages, index) =>
        messages.flatMap((first) =>
          sequencesOf(signers.toSpliced(index, 1), length - 1).map((rest) => [first, ...rest]),
        ),
      );

function quorumsOf({ of, same, quorum }: Certificate, signers: readonly Messages[]) {
  const subjectOf = (message: Message) =>
    canonicalKey(same?.map((field) => message[field]) ?? message);
  const bySubject = signers.map((messages) =>
    groupBy(
      messages.filter(({ kind }) => kind === of),
      subjectOf,
    ),
  );
  const size = typeof quorum === 'number' ? quorum : quorum();
  return [...new Set(bySubject.flatMap((groups) => [...groups.keys()]))].flatMap((subject) =>
    sequencesOf(
      bySubject.map((groups) => groups.get(subject) ?? []),
      size,
    ),
  );
}

/** All that the adversary can send, given what each correct replica has signed. */
export function derivable(
  { traitors, invents, certificates }: AdversaryDefinition,
  signed: readonly Messages[],
): Messages {
  for (let known = distinct(invents?.() ?? []); ; ) {
    const signers = [
      ...signed,
      ...range(0, traitors).map(() => distinct([...known, ...signed.flat()])),
    ];
    const justified = Object.values(certificates).flatMap((certificate) =>
      quorumsOf(certificate, signers).flatMap(([first, ...others]) =>
        certificate.justifies(first!, ...others),
      ),
    );
    const next = distinct([...known, ...justified]);
    if (next.length === known.length) return known;
    known = next;
  }
}

/** A local state, with all that the replica has signed on the way there. */
interface Replica {
  readonly id: number;
  readonly local: unknown;
  readonly localKey: string;
  readonly signed: Messages;
  readonly signedKey: string;
  readonly successors: Map<Messages, readonly Replica[]>;
}

/**
 * The reachable combinations of local states, each sorted. The model has one role besides the adversary, which comes last. Replicas do
 * not use their ids, and crash either never or without limit.
 */
export function naiveCombinations({ model, environment }: Configuration): ReadonlySet<string> {
  if (model.kind !== 'protocol') throw new Error('the model is not a protocol');
  const { role } = model.processes[0]!;
  const from = model.processes.at(-1)!.id;
  const context = contextOf(model, 0, { timers: {} });
  const initial = role.initial(context);
  const replicas = new Map<string, Replica>();
  const replicaOf = (local: unknown, signed: Messages): Replica => {
    const [localKey, signedKey] = [canonicalKey(local), signed.map(canonicalKey).sort().join()];
    const replica = {
      id: replicas.size,
      local,
      localKey,
      signed,
      signedKey,
      successors: new Map(),
    };
    return getOrCreate(replicas, localKey + signedKey, () => replica);
  };
  const spontaneous = (local: unknown) => [
    ...Object.values(role.actions ?? {}).map((act) => act(local, context)),
    environment.budget.crash > 0 && new Step(afterCrash(local, initial, role.durable ?? []), []),
  ];
  const successorsOf = ({ local, signed, successors }: Replica, inbox: Messages) =>
    getOrCreate(successors, inbox, () => {
      const receive = (message: Message) =>
        role.on?.[message.kind]?.(local, { ...message, from }, context);
      return [...spontaneous(local), ...inbox.map(receive)]
        .flatMap((outcome) => outcome || [])
        .map(({ next, sends }) =>
          replicaOf(next, distinct([...signed, ...sends.map(({ message }) => message)])),
        );
    });
  const [bySigned, byContents] = [new Map<string, Messages>(), new Map<string, Messages>()];
  const inboxIn = (state: readonly Replica[]) =>
    getOrCreate(bySigned, keyOf(state, 'signedKey'), () => {
      const inbox = derivable(
        adversaryOf(model)!,
        state.map(({ signed }) => signed),
      );
      return getOrCreate(byContents, String(inbox.map(canonicalKey).sort()), () => inbox);
    });

  const states = new Map([['', model.processes.slice(1).map(() => replicaOf(initial, []))]]);
  for (const state of states.values()) {
    const inbox = inboxIn(state);
    const successors = state.flatMap((replica, index) =>
      successorsOf(replica, inbox).map((next) => state.with(index, next)),
    );
    for (const next of successors) states.set(keyOf(next, 'id'), next);
  }
  return new Set(Array.from(states.values(), (state) => keyOf(state, 'localKey')));
}

const keyOf = (state: readonly Replica[], field: 'id' | 'localKey' | 'signedKey'): string =>
  state
    .map((replica) => replica[field])
    .sort()
    .join(' | ');
