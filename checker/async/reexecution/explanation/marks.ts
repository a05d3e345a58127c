/**
 * Chooses the steps of a counterexample with real servers that explain the race, such as a stale read and the conflicting write. Reports
 * highlight these steps, and fold the others.
 */

import { rowOf, tableOf } from '../../../output/render/statements/rows.ts';
import { BEGINS, type LoggedStep, WAITS } from '../step-log.ts';

/** A step with its number in the trace, and the name of its task or request. */
interface Step extends LoggedStep {
  readonly number: number;
  readonly actor: string | undefined;
  /** The rows whose changes it commits. */
  readonly rows: readonly string[];
}

type Mark = readonly [step: Step, reason: string];

/** A third of the steps is marked at most, within these limits. */
const [MIN_MARKS, MAX_MARKS] = [6, 10];

/**
 * Returns the reason for each marked step by its number, and the tables that the marks are about (`focus`). Without a context switch, a
 * wait or a fault nothing is marked, because any statement could be to blame.
 * @param propertyTables the tables that the property has read. Conflicts in those come before all others
 */
export function chooseMarks(
  lines: readonly LoggedStep[],
  changes: readonly (readonly string[])[],
  propertyTables: readonly string[],
) {
  const steps = lines.map((line, index): Step => {
    const actor = line.call ? `${line.lane}.${line.call}` : line.lane;
    return { ...line, number: index + 1, actor, rows: [...new Set(changes[index]?.map(rowOf))] };
  });
  const switches = steps.filter((step) => isPreempted(step, steps[step.number]));
  const causes = [...steps.filter(({ problem }) => problem), ...switches];
  const races = switches.map((step) => raceAfter(step, steps, propertyTables));
  const related = [
    ...causes.flatMap((step) => (step.problem === WAITS ? lockHolder(step, steps) : [])),
    ...races.flatMap(({ conflicts }) => conflicts),
    ...(causes.length === 0 ? [] : sharedWrites(steps)),
    ...races.flatMap(({ resumption }) => resumption),
  ];
  const limit = Math.max(MIN_MARKS, Math.min(MAX_MARKS, Math.floor(steps.length / 3)));
  const marked = [...new Set([...causes, ...related.map(([step]) => step)])].slice(0, limit);
  const marks = marked.map((step) => {
    const reason = step.problem ?? related.find(([candidate]) => candidate === step)?.[1];
    const next = switches.includes(step) && `${steps[step.number]?.actor ?? 'a timer'} runs next`;
    return [step.number, [reason, next].filter(Boolean).join('; ')] as const;
  });
  return { marks: new Map(marks), focus: races.flatMap(({ tables }) => tables) };
}

const isPreempted = (step: Step, next: Step | undefined): boolean =>
  step.isUnfinished === true && step.text !== BEGINS && !!next && next.actor !== step.actor;

const readsOf = (step?: Step) => step?.statement?.footprint?.reads ?? [];
const writesOf = (step?: Step) => step?.statement?.footprint?.writes ?? [];
const markIf = (step: Step | undefined, reason: string): Mark[] => (step ? [[step, reason]] : []);

/** The conflicts between the task that a switch preempts and those that run before it resumes. */
function raceAfter(last: Step, steps: readonly Step[], propertyTables: readonly string[]) {
  const { actor, number, statement } = last;
  const actorSteps = steps.filter((step) => step.actor === actor);
  const next = actorSteps.find((step) => step.number > number);
  const others = steps.slice(number, next && next.number - 1);
  const isWritten = (table: string) => others.some((step) => writesOf(step).includes(table));
  const writeAfter = (read: Step, table: string) =>
    actorSteps.find((step) => step.number > read.number && writesOf(step).includes(table));
  const conflicting = actorSteps.flatMap((read) =>
    readsOf(read)
      .filter(isWritten)
      .map((table) => ({ read, table })),
  );
  const relevant = conflicting.filter(({ table }) => propertyTables.includes(table));
  const reads = relevant.length > 0 ? relevant : conflicting;
  // The last read before the switch may be out of date, and so may a later one from a snapshot.
  const stale = [
    reads.findLast(({ read }) => read.number <= number) ?? [],
    reads.find(({ read, table }) => read.number > number && writeAfter(read, table)) ?? [],
  ].flat();
  const conflicts = stale.flatMap(({ read, table }) => {
    const otherWrite = others.find((step) => writesOf(step).includes(table));
    const earlier = others.slice(0, otherWrite && others.indexOf(otherWrite));
    return [
      ...markIf(
        read,
        `reads ${table}, which ${otherWrite?.actor} writes in step ${otherWrite?.number}`,
      ),
      ...markIf(otherWrite, `writes ${table}, which ${actor} reads in step ${read.number}`),
      ...markIf(writeAfter(read, table), `writes ${table} after reading it in step ${read.number}`),
      ...markIf(
        earlier.findLast((step) => readsOf(step).includes(table)),
        `reads ${table} too`,
      ),
    ];
  });
  const exposedTable = writesOf(last).find((table) =>
    others.some((other) => readsOf(other).includes(table)),
  );
  // Redis has no tables, but equal commands use the same keys.
  const isSame = (step: Step) =>
    statement && !statement.footprint && step.statement?.text === statement.text;
  const reader = others.find((step) => readsOf(step).includes(exposedTable ?? '') || isSame(step));
  return {
    tables: [...stale.map(({ table }) => table), ...(exposedTable ? [exposedTable] : [])],
    conflicts: [
      ...markIf(reader, `reads ${exposedTable ?? 'the same'} while ${actor} is preempted`),
      ...conflicts,
    ],
    resumption: markIf(next, `${actor} continues after step ${number}`),
  };
}

/** The last statement with which another task has used a table of the waiting one. */
function lockHolder(waiter: Step, steps: readonly Step[]): readonly Mark[] {
  const tablesOf = (step: Step) => [...writesOf(step), ...readsOf(step)];
  const sharesTable = (step: Step) =>
    tablesOf(step).some((table) => tablesOf(waiter).includes(table));
  const holder = steps
    .slice(0, waiter.number)
    .findLast((step) => step.actor !== waiter.actor && !step.problem && sharesTable(step));
  return markIf(holder, `uses the table that step ${waiter.number} waits for`);
}

/** The writes to rows, keys and fields of fakes that another task has changed too. */
function sharedWrites(steps: readonly Step[]): readonly Mark[] {
  return steps.flatMap((commit) =>
    commit.rows.flatMap((row) => {
      const other = steps.find(({ actor, rows }) => actor !== commit.actor && rows.includes(row));
      if (other === undefined) return [];
      // A row changes when its transaction commits, so the writes to its table since the task's last commit are responsible.
      const actorSteps = steps
        .slice(0, commit.number)
        .filter(({ actor }) => actor === commit.actor);
      const start = actorSteps.findLastIndex((step) => step !== commit && step.rows.length > 0) + 1;
      const writes = actorSteps
        .slice(start)
        .filter((step) => writesOf(step).includes(tableOf(row)));
      const reason = `${commit.actor ?? 'the clock'} changes ${row} in step ${commit.number}, and ${other.actor ?? 'the clock'} in step ${other.number}`;
      return (writes.length > 0 ? writes : [commit]).map((step): Mark => [step, reason]);
    }),
  );
}
