import { expect } from 'vitest';
import type { Spec } from '../../../checker/index.ts';
import { expectVerdict, withPrintedAccept } from './expect-verdict.ts';

/** Expects UNTESTED because of this warning, and HOLDS with the line that the report prints. */
export async function expectUntested(subject: Spec, key: string): Promise<string> {
  const report = await expectVerdict(subject, 'UNTESTED');
  expect(report).toContain(`'${key}': 'the reason'`);
  await expectVerdict(withPrintedAccept(subject, report), 'HOLDS');
  return report;
}

export class Store {
  names: readonly string[] = [];
  async read() {
    return this.names;
  }
  async write(names: readonly string[]) {
    this.names = names;
  }
}

export type Clients = { readonly store: Pick<Store, 'read' | 'write'> };

export const join =
  (name: string) =>
  async ({ store }: Clients) =>
    store.write([...(await store.read()), name]);
