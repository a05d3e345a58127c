// Runs single statements in a check in which time has passed, to see what Holds makes of them.
import pg from 'pg';
import { afterAll, beforeAll } from 'vitest';
import { postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres } from '../../support/servers.ts';
import { ByHand } from './by-hand.ts';
import { type TestPostgres, testPostgres } from './test-postgres.ts';

export const HOUR = 3_600_000;

/** Statements, each alone or with its parameters. */
export type Statements = readonly (string | readonly [string, ...unknown[]])[];

export interface Outcome {
  readonly statement: Statements[number];
  /** The first value of its result. */
  readonly value: unknown;
  /** The codes of its findings, and the message of its error. */
  readonly codes: readonly string[];
}

/** Starts a server for the tests of a file. */
export function serverOfFile(): () => TestPostgres {
  let db: TestPostgres;
  beforeAll(async () => {
    if (!missingPostgres) db = await testPostgres();
  });
  afterAll(() => db?.stop());
  return () => db;
}

/** Runs a task until it has ended, and returns its result. */
async function finish(hand: ByHand, code: () => unknown): Promise<unknown> {
  const task = hand.start('ann', code);
  const hasRequest = () => hand.servers.connections.some(({ next }) => next) || undefined;
  while (await hand.until(() => task.outcome === undefined && hasRequest())) await hand.step(task);
  return task.outcome;
}

/** @param before is sent on the same connection before the check */
export async function outcomesOf(
  { url }: TestPostgres,
  statements: Statements,
  { elapsed = 2 * HOUR, before = '' } = {},
): Promise<readonly Outcome[]> {
  const world = { db: postgres(url) };
  const client = new pg.Client({ connectionString: url, options: '-c TimeZone=UTC' });
  await client.connect();
  await client.query(before);
  const outcomes: Outcome[] = [];
  await ByHand.run(world, async (hand) => {
    await hand.servers.passTime(elapsed);
    for (const statement of statements) {
      const [text, ...values] = typeof statement === 'string' ? [statement] : statement;
      const known = new Set(hand.servers.findings);
      const codes = new Set<string>();
      const value = await finish(hand, () =>
        client.query({ text, values, rowMode: 'array' }).then(
          (results) => [results].flat().at(-1)?.rows[0]?.[0],
          ({ message }) => void codes.add(message),
        ),
      );
      for (const finding of hand.servers.findings) if (!known.has(finding)) codes.add(finding.code);
      outcomes.push({ statement, value, codes: [...codes] });
    }
  }).finally(() => client.end());
  return outcomes;
}

/** The outcomes of the statements that fail, or have other findings than these. */
export const unlike = (outcomes: readonly Outcome[], expected: readonly string[]) =>
  outcomes.filter(({ codes }) => codes.join() !== expected.join());
