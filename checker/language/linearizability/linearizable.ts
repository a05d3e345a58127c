/** The properties `linearizable` and `sequentiallyConsistent`: invariants over the history that `calls()` records. */

import { ModelError } from '../errors.ts';
import { Declaration } from '../findings/declaration.ts';
import type { ProtocolSubject } from '../model/subject.ts';
import type { Property } from '../property/property.ts';
import { aString, createdWith, validateArguments } from '../validators.ts';
import { definedBy } from '../values/wrappers.ts';
import type { CallHistory } from './call-history.ts';
import { type CallsConfig, extractCalls, initialClients, type ProtocolWithCalls } from './calls.ts';
import { explainNonLinearizable, serializeCalls } from './explanation.ts';
import { Linearizer, type Order } from './linearizer.ts';
import type { PossibleLinearizations } from './possible-linearizations.ts';

type SubjectWithCalls<Locals> = ProtocolSubject<Locals, CallHistory | PossibleLinearizations>;

/**
 * Requires each call to appear to take effect at one instant between its invocation and its response. A pending call may or may not have
 * taken effect. See Herlihy and Wing, "Linearizability", 1990.
 * @param name the name of the property in reports and variants
 * @param protocol the result of `calls`, which must also be the model of the spec
 */
export const linearizable = <Locals, Parameters>(
  name: string,
  protocol: ProtocolWithCalls<Locals, Parameters>,
): Property<SubjectWithCalls<Locals>> => {
  validateArguments('linearizable', ARGUMENTS, { name, protocol });
  return consistencyInvariant(name, protocol.observation, 'real-time');
};

const ARGUMENTS = { name: aString, protocol: createdWith('calls', 'observation') };

/**
 * Requires the responses to match some order of all calls that preserves each client's own order. This is weaker than `linearizable`,
 * because that order need not agree with real time. See Lamport, "How to Make a Multiprocessor Computer That Correctly Executes
 * Multiprocess Programs", 1979.
 * @param name the name of the property in reports and variants
 * @param protocol the result of `calls` without `keep: 'monitor'`, which must also be the model of the spec
 */
export const sequentiallyConsistent = <Locals, Parameters>(
  name: string,
  protocol: ProtocolWithCalls<Locals, Parameters>,
): Property<SubjectWithCalls<Locals>> => {
  validateArguments('sequentiallyConsistent', ARGUMENTS, { name, protocol });
  const { observation: config } = protocol;
  if (config.keep === 'monitor')
    throw new ModelError(
      `"${name}": a monitor keeps only enough to check linearizability. Observe the calls with keep: 'history'.`,
    );
  return consistencyInvariant(name, config, 'program');
};

function consistencyInvariant<Locals>(
  name: string,
  config: CallsConfig,
  order: Order,
): Property<SubjectWithCalls<Locals>> {
  const { object, keep } = config;
  const linearizer = new Linearizer(object, order);
  const holds = (history: unknown) =>
    // `keep` determines the type of the history variable.
    keep === 'monitor'
      ? !(history as PossibleLinearizations).linearizations.isEmpty()
      : linearizer.isLinearizable(history as CallHistory);
  return {
    kind: 'invariant',
    name,
    declaration: new Declaration(),
    predicate: {
      type: 'state',
      // The predicate needs no purity check by the engine: it runs only the object's code, which `MemoisedObject` checks.
      isBuiltIn: true,
      // The world of a protocol with calls includes their history.
      holds: definedBy(
        (_, world) => holds((world as { readonly history: unknown }).history),
        [order, object, config.clients],
      ),
      explain: (execution) => {
        const clients = initialClients(config, execution).map(([client]) => client);
        return explainNonLinearizable(extractCalls(config, execution), clients, object, order);
      },
      calls: (execution) => serializeCalls(extractCalls(config, execution), object, order),
    },
  };
}
