// Protocols in which many states differ only in their inboxes, with predicates that read those never, always, or only in some local states.
import type { Spec } from '../../../checker/index.ts';
import { livenessProperties, safetyProperties } from '../properties.ts';
import { reactingRoles } from '../protocol-roles.ts';
import type { RandomSource } from '../random-source.ts';
import { scriptedRoles } from './networks.ts';
import { type TinyProtocol, tinyProtocol } from './protocols.ts';
import { refinementProperties } from './refinement.ts';

type Atom = ReturnType<TinyProtocol['atom']>;

function mixedAtom({ below, pick }: RandomSource, { atom, stateAtom }: TinyProtocol): Atom {
  const [local, kind, count] = [stateAtom(), pick('m', 'n'), below(3)];
  const ofInboxes = pick<Atom>(
    (_, { inFlight }) => inFlight.isEmpty(),
    (_, { inFlight }) => inFlight.size === count,
    (_, { inFlight }) => inFlight.some(({ message }) => message.kind === kind),
  );
  return pick<Atom>(
    local,
    atom(),
    ofInboxes,
    (state, world) => local(state) && ofInboxes(state, world),
    (state, world) => local(state) || ofInboxes(state, world),
  );
}

export function inboxReads(random: RandomSource): Spec {
  const tiny = tinyProtocol(random, random.pick(reactingRoles, scriptedRoles), random.oneIn(2));
  const model = { ...tiny, atom: () => mixedAtom(random, tiny) };
  return model.specWith(
    random.pick(
      () => safetyProperties(random, model),
      () => refinementProperties(random, model),
      () => livenessProperties(random, model, ['act0', 'deliver']),
    )(),
  );
}
