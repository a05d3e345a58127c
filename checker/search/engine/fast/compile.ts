import type { CompiledModel, DividedConfiguration } from './compiled-model.ts';
import { compileProtocol } from './protocol/compile-protocol.ts';
import { compileSystem } from './system/compile-system.ts';

/**
 * Compiles a configured model to tables, ready for a search.
 * @param symmetric whether to reduce states by the symmetry that the model declares
 * @param normalising whether to normalise rising numbers; as configured, unless given
 */
export const compile = (
  configuration: DividedConfiguration,
  symmetric = false,
  normalising = configuration.rising,
): CompiledModel =>
  configuration.model.kind === 'protocol'
    ? compileProtocol(configuration.model, configuration, symmetric, normalising)
    : compileSystem(configuration.model, configuration, symmetric, normalising);
