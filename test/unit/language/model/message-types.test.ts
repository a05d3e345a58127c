import { expectTypeOf, test } from 'vitest';
import { vocabulary } from '../../../../checker/index.ts';
import type { ProcessId } from '../../../../checker/language/values/process-id.ts';

type Message =
  | { readonly kind: 'debit' | 'credit'; readonly amount: number }
  | { readonly kind: 'close'; readonly reason: string };

const { role, step } = vocabulary<Message, 'account'>();

test('a handler gets the fields of its message, also if the message type covers several kinds', () => {
  role<number>({
    initial: () => 0,
    on: {
      debit: (_, message) => {
        expectTypeOf(message.kind).toEqualTypeOf<'debit'>();
        expectTypeOf(message.amount).toEqualTypeOf<number>();
        expectTypeOf(message.from).toEqualTypeOf<ProcessId>();
      },
      credit: (balance, { amount }) => step(balance + amount),
      close: (_, message) => {
        expectTypeOf(message.kind).toEqualTypeOf<'close'>();
        expectTypeOf(message.reason).toEqualTypeOf<string>();
      },
    },
  });
});

test('a field that the message does not have is a type error', () => {
  role<number>({
    initial: () => 0,
    on: {
      // @ts-expect-error a misspelt field
      debit: (balance, { amuont }) => step(balance - amuont),
      // @ts-expect-error a field of another kind
      credit: (_, { reason }) => step(reason.length),
      // @ts-expect-error a field of the other kinds
      close: (_, { amount }) => step(amount),
    },
  });
});

test('a step with a choice keeps the type of a state that is a string', () => {
  role<'open' | 'shut'>({
    initial: () => 'open',
    actions: {
      turn: () => [true, false].map((hard) => step('shut').withChoice(hard)),
      // @ts-expect-error no such state
      knock: () => [true, false].map((hard) => step('shaken').withChoice(hard)),
    },
  });
});

test('a field of the wrong type is a type error', () => {
  role<string>({
    initial: () => '',
    on: {
      // @ts-expect-error the local state is a string
      debit: (_, { amount }) => step(amount),
      // @ts-expect-error the local state is a string
      credit: (_, { amount }) => step(amount),
      close: (_, { reason }) => step(reason),
    },
  });
});
