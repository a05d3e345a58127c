import { vocabulary } from '../../../../checker/index.ts';
import type { configure } from '../../../../checker/language/spec/configuration.ts';
import type { EngineName } from '../../../../checker/search/engine/result.ts';
import { searchSpec } from '../search-spec.ts';

export type Message = { readonly kind: 'go' | 'late' };
export const { role, protocol, step, send, start } = vocabulary<Message, 'worker', 'nap'>();

export const ENGINES = ['fast', 'reference'] as const;

export const checked = (of: Parameters<typeof configure>[0], engine: EngineName) =>
  searchSpec(of, { engine });

/** A worker that runs again after a restart. */
export const worker = role<'idle' | 'ran'>({
  initial: () => 'idle',
  actions: { run: (at) => at === 'idle' && step('ran') },
});
export const workers = protocol({
  name: 'workers',
  roles: () => ({ worker: { count: 2, role: worker } }),
});
