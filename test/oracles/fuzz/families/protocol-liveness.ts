// Protocols with liveness properties, and fairness for each process, message and timer.
import { action, each, eachPair, type Spec, stepsOf } from '../../../../checker/index.ts';
import { livenessProperties, safetyProperties } from '../properties.ts';
import { localAtom, reactingRoles } from '../protocol-roles.ts';
import { not, type RandomSource } from '../random-source.ts';
import { scriptedRoles } from './networks.ts';
import { type Subject, tinyProtocol } from './protocols.ts';

export function protocolLiveness(random: RandomSource): Spec {
  const { oneIn, pick } = random;
  const model = tinyProtocol(random, pick(reactingRoles, scriptedRoles), !oneIn(4));
  const terms = [
    ...pick(
      ['act0', 'deliver'],
      [stepsOf('a'), stepsOf('b')],
      [action('act0', 'b'), 'receive m', 'receive n'],
    ),
    ...(model.hasTimers ? ['tick', 'timer t'] : [pick('restart', 'heal', 'resume', 'loss')]),
  ];
  const overProcesses = () => {
    const [one, other] = [localAtom(random), localAtom(random)];
    if (oneIn(4))
      return eachPair<Subject, 'a'>('a', (first, second) => !one(first) || other(second));
    return each<Subject, 'a' | 'b'>(
      pick('a', 'b'),
      oneIn(2) ? model.processAtom() : not(model.processAtom()),
    );
  };
  return model.specWith([
    ...safetyProperties(random, model, 2),
    ...livenessProperties(random, model, terms, overProcesses),
  ]);
}
