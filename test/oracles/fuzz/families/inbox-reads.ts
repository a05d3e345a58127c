// Protocols in which many states differ only in their inboxes, with predicates that read those never, always, or only in some local states.
import type { Spec } from '../../../../checker/index.ts';
import { livenessProperties, safetyProperties } from '../properties.ts';
import {
  type DrawRoles,
  FIRST,
  type Local,
  reactingRoles,
  role,
  sendAll,
  step,
} from '../protocol-roles.ts';
import { type RandomSource, times } from '../random-source.ts';
import { type TinyProtocol, tinyProtocol } from './protocols.ts';
import { refinementProperties } from './refinement.ts';

type Atom = ReturnType<TinyProtocol['atom']>;

/** Each process sends a few messages at once. Most change nothing, so several steps connect the same two combinations of local states. */
const ignoringRoles: DrawRoles = ({ below, pick }, { hasAlphabet, hasTimers }) => {
  const sending = (to: 'a' | 'b', count: number) => {
    const messages = times(count, (value) => ({ kind: pick('m', 'm', 'n'), value }));
    const noticed = below(3);
    return role<Local>({
      initial: () => FIRST,
      actions: {
        act0: (local, { all }) =>
          local.x === 0 &&
          step(
            { ...local, x: 1 },
            messages.flatMap((message) => sendAll(all(to), message)),
          ),
      },
      on: {
        m: () => false,
        n: (local, { value }) => value === noticed && step({ ...local, y: 1 }),
      },
      ...(hasAlphabet && { alphabet: () => messages.slice(0, 1) }),
      ...(hasTimers && { timers: { t: () => false, u: () => false } }),
    });
  };
  return { a: sending('b', below(2)), b: sending('a', 2 + below(2)), count: pick(1, 1, 2) };
};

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
  const tiny = tinyProtocol(
    random,
    random.oneIn(3) ? reactingRoles : ignoringRoles,
    random.oneIn(4),
  );
  const model = { ...tiny, atom: () => mixedAtom(random, tiny) };
  return model.specWith(
    random.pick(
      () => safetyProperties(random, model),
      () => refinementProperties(random, model),
      () => livenessProperties(random, model, ['act0', 'deliver']),
    )(),
  );
}
