/**
 * Warnings about snapshotted fakes that may hide bugs, such as a task that bypasses its client, or initial dates that do not fit the
 * virtual clock.
 */

import type { Finding } from '../../../language/findings/finding.ts';
import { closureVariablesOf } from '../../../language/inspector.ts';
import { missingMember, synchronousMethod } from '../../tasks/client-findings.ts';
import type { Fake } from './fake.ts';
import { reachableValues } from './hidden-variables.ts';

/**
 * Reports where fakes have behaved differently than they would without Holds.
 * @param replaces the imported objects that fakes replace, by name
 * @throws ModelError if a task has changed a fake without calling its client
 */
export function fakeFindings(
  fakes: ReadonlyMap<string, Fake>,
  replaces: object | undefined,
  tasks: readonly { readonly readsClock: boolean }[],
): readonly Finding[] {
  for (const fake of fakes.values()) fake.rejectChangesToOriginal();
  const readsClock = tasks.some((task) => task.readsClock);
  return [...fakes].flatMap(([name, fake]) => [
    ...fake.choices.findings(),
    ...dateFindings(fake, readsClock),
    ...[...fake.missingMembers].sort().map(missingMember),
    ...(Reflect.get(replaces ?? {}, name)
      ? [...fake.synchronousMethods].sort().map((method) => synchronousMethod(`${name}.${method}`))
      : []),
  ]);
}

function dateFindings(fake: Fake, readsClock: boolean): readonly Finding[] {
  const { name, recentDates, hasReadDate } = fake;
  const [date] = readsClock || hasReadDate ? recentDates : [];
  if (date === undefined) return [];
  return [
    {
      code: 'initial-data-in-real-time',
      subject: name,
      seen: `${date.path} is a date near the real present, but the code runs on a virtual clock that starts on 1 January 2030.`,
      why: 'A deadline that was meant to lie ahead has already passed, so the code that runs before it may be untested.',
      remedy:
        "Write the date relative to the virtual clock, such as new Date('2030-01-02') for tomorrow.",
    },
  ];
}

/** Reports the tasks that can reach a fake through an outer variable, directly or through a function that they call. */
export function bypassFindings(
  fakes: ReadonlyMap<string, Fake>,
  tasks: object,
): readonly Finding[] {
  const direct = [...new Set(Object.values(tasks))].flatMap(closureVariablesOf);
  const variables = [
    ...direct,
    ...[...new Set(direct.map(({ value }) => value))].flatMap(closureVariablesOf),
  ];
  const reachable = variables.map(({ value }) => reachableValues(value, true));
  return [...fakes].flatMap(([name, { instance }]): readonly Finding[] => {
    const variable = variables.find((_, index) => reachable[index]!.includes(instance));
    if (variable === undefined) return [];
    return [
      {
        code: 'task-bypasses-client',
        subject: name,
        seen: `A task can reach the fake ${name} through the variable ${variable.name}.`,
        why: 'That object always has the initial data, and calls on it are not steps, so races that involve them are missed.',
        remedy: `Use the client that the task receives, as in ({ ${name} }) => new Service(${name}).run().`,
      },
    ];
  });
}
