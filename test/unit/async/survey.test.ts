/** Bisection and the choice of dates, on courses that are plain functions of the time. */

import { expect, test } from 'vitest';
import {
  type Course,
  changesOfCourse,
  PHASES,
  phasesThatMatter,
} from '../../../checker/async/tasks/moments.ts';
import { type AsyncLimit, LIMITS } from '../../../checker/language/spec/async-limits.ts';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

const course = (parts: Partial<Course>): Course => ({ calls: '', data: [], ending: [], ...parts });

function bisect(courseAt: (time: number) => Partial<Course>) {
  const [limits, probes] = [new Set<AsyncLimit>(), [] as number[]];
  const span = { now: 0, last: 31 * DAY, isSampled: true };
  const bisection = changesOfCourse(span, (limit) => limits.add(limit));
  let probe = bisection.next();
  for (; !probe.done; probe = bisection.next(course(courseAt(probe.value))))
    probes.push(probe.value);
  expect(new Set(probes).size).toBe(probes.length);
  return { changes: [...new Set(probe.value)].sort((a, b) => a - b), limits: [...limits] };
}

const isInWindow = (time: number) => time >= 16 * MINUTE && time < 40 * MINUTE;

test('a window is found although an earlier change lasts until the end', () => {
  expect(bisect((time) => ({ data: [`${time > 3000} ${isInWindow(time)}`] }))).toEqual({
    changes: [3001, 16 * MINUTE, 40 * MINUTE],
    limits: [],
  });
});

test('values that keep changing do not hide their neighbour, and are reported', () => {
  const text = (time: number) =>
    JSON.stringify([time.toString(36), Math.floor(time / MINUTE), isInWindow(time)]);
  expect(bisect((time) => ({ ending: [text(time)] }))).toEqual({
    changes: [16 * MINUTE, 40 * MINUTE],
    limits: [LIMITS.changes],
  });
});

test('calls that keep changing do not hide the result', () => {
  const { changes, limits } = bisect((time) => ({
    calls: String(Math.floor(time / 1000)),
    ending: [String(isInWindow(time))],
  }));
  expect(changes).toEqual([1000, 2000, 3000, 4000, 16 * MINUTE, 40 * MINUTE]);
  expect(limits).toEqual([LIMITS.changes]);
});

test('many changes of the data do not hide a later one of the calls', () => {
  const { changes } = bisect((time) => ({
    calls: String(time >= DAY),
    data: [1, 2, 3, 4, 5, 6].map((hours) => String(time >= hours * HOUR)),
  }));
  expect(changes).toEqual([HOUR, 2 * HOUR, 3 * HOUR, 4 * HOUR, DAY]);
});

test('a value that differs at every date does not hide the weekday', () => {
  const limits: AsyncLimit[] = [];
  const isSunday = (phase: number) => Math.floor(phase / DAY) % 7 === 3;
  const courses = PHASES.map((at) => course({ data: [`"x${at.toString(36)}",${isSunday(at)}`] }));
  const phases = phasesThatMatter(courses, (limit) => limits.push(limit));
  expect(phases.map(isSunday)).toEqual([false, true]);
  expect(limits).toEqual([LIMITS.dates]);
});
