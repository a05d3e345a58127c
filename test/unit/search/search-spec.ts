import type { Spec } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { SearchOptions } from '../../../checker/search/engine/result.ts';
import { searching } from '../../oracles/reference/agreement.ts';

/** Searches a spec breadth-first in one configuration, without the audit. */
export const searchSpec = (spec: Spec, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(spec), searching('bfs', options));
