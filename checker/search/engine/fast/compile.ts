import { noted } from '../limits/running-call.ts';
import type { SearchOptions } from '../result.ts';
import type { CompiledModel, EngineConfiguration } from './compiled-model.ts';
import { compileProtocol } from './protocol/compile-protocol.ts';
import { shiftsFor, whyUnreduced } from './reduction/applicability.ts';
import { compileSystem } from './system/compile-system.ts';

/** Compiles a configured model for a search, with the reductions that the options allow. */
export function compile(configuration: EngineConfiguration, options: SearchOptions): CompiledModel {
  const { model, spec } = configuration;
  const isSymmetric = whyUnreduced(configuration, options) === undefined;
  const isShifting = shiftsFor(configuration, options);
  return noted(`${spec}: an initial state or a symmetry`, () =>
    model.kind === 'protocol'
      ? compileProtocol(model, configuration, isSymmetric, isShifting)
      : compileSystem(model, configuration, isSymmetric, isShifting),
  );
}
