import { runAttributed } from '../limits/running-call.ts';
import type { SearchOptions } from '../result.ts';
import type { CompiledModel, EngineConfiguration } from './compiled-model.ts';
import { compileProtocol } from './protocol/compile-protocol.ts';
import { shiftsFor, whyUnreduced } from './reduction/applicability.ts';
import { afterPrefix } from './search/after-prefix.ts';
import { compileSystem } from './system/compile-system.ts';

/** Compiles a configured model for a search, with the reductions that the options allow, and starting where their prefix ends. */
export function compile(configuration: EngineConfiguration, options: SearchOptions): CompiledModel {
  const { model, spec } = configuration;
  const isSymmetric = whyUnreduced(configuration, options) === undefined;
  const isShifting = shiftsFor(configuration, options);
  const compiled = runAttributed(`${spec}: an initial state or a symmetry`, () =>
    model.kind === 'protocol'
      ? compileProtocol(model, configuration, isSymmetric, isShifting)
      : compileSystem(model, configuration, isSymmetric, isShifting),
  );
  const { prefix } = options;
  return prefix === undefined
    ? compiled
    : runAttributed(`${spec}: a step of the trace`, () => afterPrefix(compiled, prefix));
}
