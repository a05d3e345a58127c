/**
 * The arguments of `postgres()` or `redis()`, which declare a real server for a check. The URL is validated only when a check begins, so
 * that a spec without one still loads.
 */
export interface ServerSettings {
  readonly kind: 'postgres' | 'redis';
  readonly url: unknown;
  readonly reset?: (() => unknown) | undefined;
}
