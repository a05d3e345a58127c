import { Set } from 'immutable';
import { atMost, type Outcome, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

export type Message = { readonly kind: 'note'; readonly items: readonly number[] };

export interface State {
  readonly items: readonly number[];
  readonly names: Set<string>;
  readonly inner: { readonly count: number };
}

export const { protocol, role, sendAll, step } = vocabulary<Message, 'writer' | 'reader'>();

export type Subject = ProtocolSubject<{ writer: boolean; reader: State }, unknown>;

/** The content of the writer's message. A reader may start with the same object. */
export const NOTED: readonly number[] = [1, 2];

export const start: State = { items: [0], names: Set(['b', 'a']), inner: { count: 0 } };

export type Handler = (state: State, message: Message, self: unknown) => Outcome<State, Message>;

/** A writer that sends a note to two readers; `receive`, `act`, `initial` and `recover` are the readers' own. */
export function notes(reader: {
  readonly receive?: Handler;
  readonly act?: (state: State) => Outcome<State, Message>;
  readonly initial?: () => State;
  readonly recover?: (state: State) => Outcome<State, Message>;
}) {
  const { receive = (state) => step(state), act = () => false, initial = () => start } = reader;
  return protocol({
    name: 'notes',
    roles: () => ({
      writer: {
        count: 1,
        role: role({
          initial: () => false,
          actions: {
            write: (sent, { all }) =>
              !sent && step(true, sendAll(all('reader'), { kind: 'note', items: NOTED })),
          },
        }),
      },
      reader: {
        count: 2,
        role: role({
          initial,
          actions: { think: act },
          on: { note: (state, { kind, items }, { self }) => receive(state, { kind, items }, self) },
          ...(reader.recover === undefined ? {} : { recover: reader.recover }),
        }),
      },
    }),
  });
}

export const notesSpec = (reader: Parameters<typeof notes>[0]): Spec =>
  spec(notes(reader), {
    about: 'notes',
    properties: [],
    faults: { crash: 1, restart: 1 },
    bounds: { items: atMost(4, 'reader', ({ items }) => items.length) },
  });

/** The error for a faulty model. */
export async function errorOf(spec: Spec): Promise<string> {
  try {
    await checkConfiguration(configure(spec), searching('bfs'));
  } catch (error) {
    if (error instanceof ModelError) return error.message;
    throw error;
  }
  return 'nothing';
}
