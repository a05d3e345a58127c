// "How tasks end": an accepted error, an accepted wait, and a witness that expects a failure.
import { inEveryOrder, invariant, reachable, spec } from 'holds';

class Stock {
  left = 1;
  async count() { return this.left; }
  async take() { return this.left > 0 && this.left-- > 0; }
}

async function buy({ stock }: { stock: Pick<Stock, 'take'> }) {
  if (!(await stock.take())) throw new Error('sold out');
}

const notOversold = ({ stock }: { stock: { left: number } }) => stock.left >= 0;

const accepted = inEveryOrder({
  name: 'accepted-endings',
  world: { stock: new Stock() },
  tasks: { ann: buy, bob: buy, worker: ({ stock }) => stock.count().then(() => new Promise<void>(() => {})) },
});

export const acceptedSpec = spec(accepted, {
  about: 'one buyer is turned away, and a worker waits',
  properties: [invariant('nothing is oversold', notOversold)],
  accept: { 'task-throws: sold out': 'the loser gets no ticket', 'task-waits-forever: worker': 'it waits for more jobs' },
});

const expected = inEveryOrder({
  name: 'expected-failure',
  world: { stock: new Stock() },
  tasks: { ann: ({ stock }) => stock.take(), bob: buy },
});

export const expectedSpec = spec(expected, {
  about: 'a witness needs a task to fail',
  properties: [invariant('nothing is oversold', notOversold), reachable('bob is turned away', ({ bob }) => bob.error === 'sold out')],
});
