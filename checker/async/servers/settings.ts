/** What `postgres` or `redis` was given. The URL is validated when a check begins, so that a spec without one still loads. */
export interface ServerSettings {
  readonly kind: 'postgres' | 'redis';
  readonly url: unknown;
  readonly reset?: (() => unknown) | undefined;
}
