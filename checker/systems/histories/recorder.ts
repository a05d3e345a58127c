import { UsageError } from '../../language/errors.ts';
import { toContents } from '../../language/linearizability/contents.ts';
import { formatCall } from '../../language/linearizability/format-call.ts';
import type {
  AnyObject,
  Call,
  SequentialObject,
} from '../../language/linearizability/sequential-object.ts';
import { validateArguments } from '../../language/validators.ts';
import { isIgnored, toPlainData } from './normalize-responses.ts';
import { anObject, citations, type RecordedCall } from './recorded-call.ts';

/** The calls whose results the built-in specifications ignore. */
type Update = 'write' | 'put' | 'remove' | 'add' | 'enqueue' | 'acquire' | 'release';

type IgnoredResult<Kind> = [Kind] extends [Update] ? unknown : never;

/** Records a test's calls to a real system and their responses, as a history to check for linearizability. */
export interface Recorder<C extends Call, Response> {
  /**
   * Makes a call, and records its invocation, completion and response. If `run` throws, the call may or may not have taken effect.
   * @param client the name of the client, which makes one call at a time
   * @param run calls the real system. If it returns undefined, the response is 'ok', or null if the object returns values for this call
   * @returns the result of `run`
   */
  readonly call: <
    // biome-ignore lint/suspicious/noConfusingVoidType: clients of databases return Promise<void>.
    Result extends Response | undefined | void | IgnoredResult<Kind>,
    Kind extends C['kind'] = C['kind'],
  >(
    client: string,
    call: C & { readonly kind: Kind },
    run: () => Promise<Result> | Result,
  ) => Promise<Result>;
  /**
   * The calls so far, for `checkHistory` and `toBeLinearizable`.
   * @throws the first error of the recorder itself, even if the test has caught it
   */
  readonly history: readonly RecordedCall<C>[];
}

/**
 * Creates a recorder, which collects a test's calls to a real system and their responses in a history.
 *
 * ```ts
 * const calls = recorder(register(0));
 * await calls.call('ann', { kind: 'write', value: 1 }, () => store.write(1));
 * ```
 *
 * @param object the sequential specification, such as `register(0)`
 * @param options `isRefusal` recognises the errors after which a call certainly had no effect. After any other error, the call may have
 * taken effect.
 */
export function recorder<C extends Call, Response, State>(
  object: SequentialObject<C, Response, State>,
  { isRefusal = () => false }: { readonly isRefusal?: (error: unknown) => boolean } = {},
): Recorder<C, Response> {
  validateArguments('recorder', { object: anObject }, { object });
  // The object is only called with calls of its own type.
  const anyObject = object as unknown as AnyObject;
  const calls = new Map<number, RecordedCall<C>>();
  const busyClients = new Set<string>();
  // A logical clock that orders invocations and completions as this process observes them.
  let now = 0;
  // A test that catches timeouts catches the recorder's own errors too, and a call without a response would fit any history.
  let failure: unknown;
  const keepingErrors = <Value>(record: () => Value): Value => {
    try {
      return record();
    } catch (error) {
      failure ??= error;
      throw error;
    }
  };
  const invoke = (client: string, call: C): RecordedCall<C> => {
    if (busyClients.has(client))
      throw new UsageError(
        `${client} starts an operation before its previous one has completed. Concurrent clients need different names.`,
      );
    return { client, call: toPlainData(call, () => 'The operation contains'), from: now++ };
  };
  const responseOf = (call: C, result: unknown) =>
    isIgnored(anyObject, call, result)
      ? undefined
      : toPlainData(result, () => `${formatCall(toContents(call))} returned`);
  return {
    get history() {
      if (failure !== undefined) throw failure;
      return [...calls.values()];
    },
    async call(client, call, run) {
      const invocation = keepingErrors(() => invoke(client, call));
      busyClients.add(client);
      calls.set(invocation.from, invocation);
      citations()?.note(invocation.call);
      try {
        const result = await run();
        const answer = keepingErrors(() => responseOf(invocation.call, result));
        calls.set(invocation.from, { ...invocation, to: now++, answer });
        citations()?.note(invocation.call);
        return result;
      } catch (error) {
        if (isRefusal(error)) calls.delete(invocation.from);
        throw error;
      } finally {
        busyClients.delete(client);
      }
    },
  };
}
