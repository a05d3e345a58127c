/** Warns about signs that an `adversary` can say less than real traitors can, which would make a pass worthless. */

import { ModelError } from '../../../language/errors.ts';
import { adversaryOf } from '../../../language/model/adversary/definition.ts';
import { RECEIPT } from '../../../language/model/adversary/steps.ts';
import type { Message } from '../../../language/model/effects.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import type { Delivered } from '../../../language/model/role.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { type DiagnosticEvidence, mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import { functionLocation } from '../../reflection/function-location.ts';
import type { SearchObserver } from '../detector.ts';

/** Observes the messages that handlers are called with. Each has been sent to that role in some execution. */
export function watchAdversary({ model }: Configuration): SearchObserver | undefined {
  const adversary = adversaryOf(model);
  if (adversary === undefined) return undefined;
  const calledHandlers = new Set<string>();
  /** The quorum of each certificate that was formed. */
  const formed = new Map<string, number>();
  const kindsOfTraitors = new Set<string>();

  const certificateEvidence = () =>
    Object.entries(adversary.certificates).flatMap(([name, { of, same, justifies }]) => {
      const quorum = formed.get(name) ?? Infinity;
      if (!same && quorum <= adversary.traitors && !kindsOfTraitors.has(of))
        throw new ModelError(
          `${model.name}: the certificate ${name} has a quorum of ${quorum}, so with traitors: ${adversary.traitors} it needs no correct signer, and could certify a "${of}" that no process has sent. To check this quorum, list every possible "${of}" in invents. If the real quorum is larger, raise it.`,
        );
      const location = functionLocation(justifies);
      const isSent = calledHandlers.has(`${adversary.name} ${of}`);
      const neverFormed = reportUnless(formed.has(name), {
        code: 'certificate-never-formed',
        subject: name,
        location,
        seen: `The adversary never formed the certificate ${name}.`,
        why: 'Every attack that needs it is missing from the search.',
        remedy: isSent
          ? `Check that its quorum can be reached, that the "${of}" messages of different signers agree, and that justifies returns a message.`
          : `It never received a "${of}", so send each one to it: send('${adversary.name}', message).`,
      });
      if (same === undefined || adversary.traitors === 0) return [neverFormed];
      const neverLies = reportUnless(kindsOfTraitors.has(of), {
        code: 'traitors-never-lie',
        subject: name,
        location,
        seen: `In the certificate ${name}, traitors only ever copy the "${of}" of a correct process.`,
        why: 'A real traitor can sign one with other contents.',
        remedy: `Return each "${of}" that a traitor could sign from invents, or from the justifies of the certificate that it contains.`,
      });
      return [neverFormed, neverLies];
    });

  return {
    listenTo: (target) => (args) => {
      if (!target.isHandler) return;
      const message: Delivered<Message> = args[1]!;
      calledHandlers.add(target.name);
      if (message.from.role === adversary.name) kindsOfTraitors.add(message.kind);
      if (message.kind === RECEIPT)
        formed.set(Reflect.get(message, 'name'), Reflect.get(message, 'signers'));
    },
    /** @throws ModelError if the traitors are a quorum, but their votes are not listed. A counterexample is valid even then, but a pass is not */
    conclude(): DiagnosticEvidence {
      const roles = new Set(model.processes.map(({ roleName }) => roleName));
      roles.delete(adversary.name);
      return mergeEvidence([
        ...certificateEvidence(),
        ...[...roles].flatMap((role) => handlerEvidence(model, role, calledHandlers)),
      ]);
    },
  };
}

const handlerEvidence = (model: ModelInstance, role: string, calledHandlers: ReadonlySet<string>) =>
  Object.entries(model.roles[role]!.on ?? {}).map(([kind, handler]) => {
    const isReceived = calledHandlers.has(`${role} ${kind}`);
    return reportUnless(isReceived || handler === undefined, {
      code: 'message-never-received',
      subject: `${role} ${kind}`,
      location: isReceived ? undefined : handler && functionLocation(handler),
      seen: `Role ${role} handles "${kind}", but never receives one.`,
      why: 'If traitors can send it, every attack that needs it is missing from the search.',
      remedy: "Return it from the adversary's invents, or from the justifies of a certificate.",
    });
  });
