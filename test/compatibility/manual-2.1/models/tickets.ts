import type { Call, SequentialObject } from 'holds';

export const tickets: SequentialObject<Call<'draw'>, number, number> = {
  name: 'ticket machine',
  initial: 1,
  apply: (ticket) => [ticket + 1, ticket],
};
