import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { CHECKER, projectWith } from '../loading/door.ts';

/** Copies a row, also as text. The fields of the row are in no alphabetical order. */
const copies = `import { inEveryOrder, invariant, spec } from ${CHECKER};

class Rows {
  rows = [{ name: 'tea', id: 1 }];
  texts = [];
  async first() {
    return this.rows[0];
  }
  async add(row, text) {
    this.rows.push(row);
    this.texts.push(text);
  }
}
const copy = async ({ db }) => {
  const row = await db.first();
  await db.add(row, JSON.stringify(row));
};
export const copies = spec(
  inEveryOrder({ name: 'copies', world: { db: new Rows() }, tasks: { ann: copy, bob: copy } }),
  { about: 'two copies', properties: [invariant('few rows', ({ db }) => db.rows.length < 4)] },
);`;

test('after a restart, code passes on the values that it received unchanged', async () => {
  const { code, out, err } = await started([], 'check', {}, projectWith({ 'copies.ts': copies }));
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('copies');
  const checked = await started(['copies'], 'check', {}, projectWith({ 'copies.ts': copies }));
  expect({ code: checked.code, err: checked.err }).toEqual({ code: 0, err: '' });
});
