import { LimitReached, ModelError, UsageError } from '../../language/errors.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { CheckResult, SearchOptions } from '../../search/engine/result.ts';

/** One search as plain data: what is searched, and how. */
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

/** The result in an answer. @throws the error of the search, if it failed */
export function resultOf(response: SearchResponse): CheckResult {
  if ('result' in response) return response.result;
  throw new { ModelError, UsageError, LimitReached, Error }[response.failure](response.message);
}
