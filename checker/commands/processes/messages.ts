/**
 * The request and the response with which a search is sent to a child process or a queue worker. Both are plain data, so they can be sent
 * as JSON.
 */

import { LimitReached, ModelError, UsageError } from '../../language/errors.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { CheckResult, SearchOptions } from '../../search/engine/result.ts';

/** The spec, variant and settings to search, and the options of the search. */
export interface SearchRequest extends Selection {
  readonly options: Omit<SearchOptions, 'signal' | 'onProgress'>;
}

/** The result of a search, or the error that it threw. */
export type SearchResponse =
  | { readonly result: CheckResult }
  | {
      readonly failure: 'ModelError' | 'UsageError' | 'LimitReached' | 'Error';
      readonly message: string;
    };

/** Returns the result in a response. @throws the error of the search, if it failed */
export function unwrapResponse(response: SearchResponse): CheckResult {
  if ('result' in response) return response.result;
  throw new { ModelError, UsageError, LimitReached, Error }[response.failure](response.message);
}
