import type { ParameterValues } from '../model/parameters.ts';
import type { Spec } from './spec.ts';

/**
 * Evaluates a spec's `assume` condition, so that parameters for which the properties are not meant are rejected. Returns an error message
 * with the condition and the values that it reads, or undefined if it holds.
 */
export function checkAssumption({ assume }: Spec, values: ParameterValues): string | undefined {
  if (assume === undefined) return undefined;
  const read = new Set<string>();
  const observed = new Proxy(values, {
    get(all, name) {
      if (typeof name === 'string') read.add(name);
      return Reflect.get(all, name);
    },
  });
  if (assume(observed)) return undefined;
  const chosen = [...read].map((name) => `${name}=${values[name]}`).join(' ');
  const condition = String(assume).replaceAll(/\s+/g, ' ');
  return `${chosen} violates the spec's assumption ${condition}. Choose other values.`;
}
