import fc from 'fast-check';

const oneOf = <const Values extends readonly unknown[]>(...values: Values) =>
  fc.constantFrom<Values[number]>(...values);

/** Mostly a usual value, and sometimes one that Prisma ignores or rejects. */
const orOdd = (usual: fc.Arbitrary<unknown>, ...odd: readonly unknown[]) =>
  fc.oneof({ arbitrary: usual, weight: 5 }, { arbitrary: oneOf(...odd), weight: 1 });

const entry = (names: readonly string[], value: fc.Arbitrary<unknown>) =>
  fc.tuple(oneOf(...names), value).map(([name, one]) => ({ [name]: one }));

const merged = (...parts: readonly fc.Arbitrary<object>[]) =>
  fc.tuple(...parts).map((all): object => Object.assign({}, ...all));

const some = (part: fc.Arbitrary<object>) =>
  fc.array(part, { maxLength: 2 }).map((all): object => Object.assign({}, ...all));

const number = orOdd(oneOf(0, 1, 2), undefined, null);
const tag = orOdd(oneOf('a', 'b'), undefined, null);
const date = oneOf(new Date(0), new Date(1000));
const ORDERINGS = ['equals', 'lt', 'lte', 'gt', 'gte'];

const comparisons = some(
  fc.oneof(
    entry(ORDERINGS, number),
    entry(['in'], orOdd(fc.array(oneOf(0, 1, 2), { maxLength: 2 }), undefined, null, [null])),
  ),
);

/** These columns have no index, so PostgreSQL scans the table in the order of its storage. */
const where = some(
  fc.oneof(
    entry(['n'], fc.oneof(number, comparisons, entry(['not'], fc.oneof(number, comparisons)))),
    entry(['tag'], fc.oneof(tag, entry(['not', 'equals'], tag))),
    entry(['at'], fc.oneof(date, entry(ORDERINGS, date))),
  ),
);

const unique = merged(
  fc.oneof(
    entry(['id'], orOdd(oneOf(1, 2, 4, 9), undefined, null, { equals: 1 })),
    entry(['key'], orOdd(oneOf('k1', 'k2', 'k9'), undefined, null)),
    entry(['big'], oneOf(5n, 2n ** 60n + 1n)),
  ),
  orOdd(fc.constant({}), { n: 1 }, { tag: { not: 'a' } }).map(Object),
);

const values = fc.oneof(
  entry(['n'], number),
  entry(['tag'], tag),
  entry(['key'], orOdd(oneOf('k1', 'k2', 'k7'), null)),
  entry(['big'], oneOf(5n, 2n ** 60n, 2n ** 60n + 1n)),
  entry(['at'], date),
  entry(['meta'], oneOf({ createdBy: 'ann', at: new Date(0), gone: undefined }, { list: [1] })),
);

const data = some(
  fc.oneof(
    values,
    entry(['n'], entry(['increment', 'decrement'], orOdd(fc.constant(1), undefined))),
    entry(['big'], entry(['increment'], oneOf(1, 1n))),
  ),
);

const select = orOdd(fc.constant(undefined), { id: true }, { n: true, tag: false }, { id: false });

const call = (method: string, args: Readonly<Record<string, fc.Arbitrary<unknown>>>) =>
  fc.tuple(fc.constant(method), fc.record(args, { noNullPrototype: true }));

/** The name of a method of a model, and its argument. */
export const statement = fc.oneof(
  call('findMany', { where, select }),
  call('findFirst', { where, select }),
  call('count', { where }),
  call('findUnique', { where: unique, select }),
  call('create', { data: merged(some(values), oneOf({}, { id: undefined })), select }),
  call('update', { where: unique, data, select }),
  call('updateMany', { where, data }),
  call('delete', { where: unique, select }),
  call('deleteMany', { where }),
);
