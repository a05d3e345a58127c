// Live fakes, one of which receives HTTP requests.
import { atEnd, inEveryOrder, reachable, type Spec, spec } from 'holds';

/** Its state is in a closure, so only a live fake can have it. */
function orders() {
  const paid = new Set<string>();
  return {
    isPaid: async (order: string) => paid.has(order),
    async markPaid(order: string) {
      const isNew = !paid.has(order);
      paid.add(order);
      return isNew;
    },
  };
}

function bank() {
  const charges: string[] = [];
  return {
    charges,
    origin: 'https://bank.test',
    fetch(request: Request) {
      charges.push(new URL(request.url).pathname);
      return Response.json({ ok: true });
    },
  };
}

async function pay(db: ReturnType<typeof orders>, claimsFirst: boolean) {
  if (claimsFirst ? !(await db.markPaid('1')) : await db.isPaid('1')) return 'paid before';
  await fetch('https://bank.test/charges/1', { method: 'POST' });
  await db.markPaid('1');
  return 'paid';
}

const receipts = inEveryOrder({
  name: 'receipts',
  parameters: { claimsFirst: true },
  world: () => ({ db: orders(), bank: bank() }),
  tasks: {
    ann: ({ db }, { claimsFirst }) => pay(db, claimsFirst),
    bob: ({ db }, { claimsFirst }) => pay(db, claimsFirst),
  },
});

export const receiptsSpec: Spec = spec(receipts, {
  about: 'an order that two requests pay, with live fakes',
  properties: [
    atEnd('one charge', ({ bank }) => bank.charges.length === 1),
    reachable('bob pays', ({ bob }) => bob.result === 'paid'),
  ],
  normalRun: 'bob pays',
  variants: {
    'claims-late': { set: { claimsFirst: false }, violates: 'one charge' },
    crashes: { set: { crash: 1, restart: 1 }, violates: 'one charge' },
  },
});
