import type { ParameterValues } from '../model/parameters.ts';
import type { Spec } from './spec.ts';

/**
 * Evaluates a spec's `assume` condition, so that parameters for which the properties are not meant are rejected. Returns an error message
 * with the condition and the values that it reads, or undefined if it holds.
 */
export function checkAssumption({ assume }: Spec, values: ParameterValues): string | undefined {
  if (assume === undefined) return undefined;
  const readNames = new Set<string>();
  const proxy = new Proxy(values, {
    get(target, name) {
      if (typeof name === 'string') readNames.add(name);
      return Reflect.get(target, name);
    },
  });
  if (assume(proxy)) return undefined;
  const settings = [...readNames].map((name) => `${name}=${values[name]}`).join(' ');
  const condition = String(assume).replaceAll(/\s+/g, ' ');
  return `${settings} violates the spec's assumption ${condition}. Choose other values.`;
}
