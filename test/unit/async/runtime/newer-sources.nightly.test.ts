// The clocks and random values that only newer versions of Node.js have. The command checks each program, because `Temporal` needs a flag.
import { execFileSync, spawn } from 'node:child_process';
import crypto from 'node:crypto';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { replaceRandomFunctions } from '../../../../checker/language/sources/random-functions.ts';
import type { JsonReport } from '../../../../checker/output/report/json-types.ts';
import { ended, folder, offlineEnv, programOf } from '../../commands/cli/started.ts';

const FLAG = '--harmony-temporal';

/** The functions of `Temporal.Now` that read the clock. Some builds of Node.js have none, even with the flag. */
const CLOCKS = execFileSync(
  process.execPath,
  [FLAG, '-p', 'Object.getOwnPropertyNames(globalThis.Temporal?.Now ?? {}).join(" ")'],
  { encoding: 'utf8', env: offlineEnv() },
)
  .split(/\s/)
  .filter((name) => name !== '' && !name.startsWith('timeZone'));

const IMPORTS = `import { setTimeout as sleep } from 'node:timers/promises';
  import { atEnd, behaviour, each, inEveryOrder, invariant, spec, system, vocabulary } from ${JSON.stringify(resolve('checker/index.ts'))};`;

/** Checks a program in New York. Returns the outcome and the warnings of each spec, and the forbidden calls. */
async function check(name: string, code: string) {
  const file = programOf(IMPORTS + code, name);
  const command = [resolve('checker/commands/cli/holds.mjs'), 'check', file, '--format', 'json'];
  const env = { ...offlineEnv(), TZ: 'America/New_York' };
  const { out, err } = await ended(
    spawn(process.execPath, [FLAG, ...command, '--workers', '1'], { cwd: folder, env }),
  );
  const reports: readonly JsonReport[] =
    out.match(/^\{$.*?^\}$/gms)?.map((line) => JSON.parse(line)) ?? [];
  const verdicts = reports
    .filter((report) => !('error' in report))
    .map(({ spec, outcome, diagnostics }) => [
      spec,
      [
        outcome,
        ...diagnostics.filter(({ severity }) => severity === 'warning').map(({ code }) => code),
      ].join(', '),
    ]);
  return {
    verdicts: Object.fromEntries(verdicts),
    rejections: err.match(/^.* uses [\w.]+(?=\. )/gm) ?? [],
  };
}

/** Specs in which `isRight(hour)` must be true: at 3 o'clock in a task and in a fake, and at 0 o'clock in a mutable role. */
const WITH_VIRTUAL_SOURCES = `
  class Fake { async ask() { return isRight(3); } }
  const tasks = { ann: async ({ fake }) => { await sleep(3 * 3_600_000); return isRight(3) && (await fake.ask()); } };
  const inTask = (name, world) =>
    spec(inEveryOrder({ name, world, tasks }), { about: name, faults: { lateStart: 0, slowCall: 0 }, properties: [invariant('p', ({ ann }) => ann.at === 'running' || ann.result)] });
  export const snapshots = inTask('snapshots', { fake: new Fake() });
  export const live = inTask('live', () => ({ fake: new Fake() }));
  const { mutableRole, protocol } = vocabulary();
  const role = mutableRole({ initial: () => ({ seen: 'nothing' }), actions: { look(s) { s.seen = isRight(0); } } });
  export const mutable = spec(protocol({ name: 'mutable', roles: () => ({ p: { count: 1, role } }) }), {
    about: 'a mutable role',
    properties: [invariant('p', each('p', ({ seen }) => seen !== false))],
  });`;

/** Those specs would behave differently a second later, which only a mutable role reports. */
const VIRTUAL = {
  snapshots: 'holds',
  live: 'holds',
  mutable: 'holds, clock-stands-still',
};

/** Specs whose action or property evaluates an expression in one late state. */
const impure = (name: string, expression: string) => `
  export const ${name}Action = spec(
    system({ name: '${name}-action', define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 9 && (n !== 7 || ${expression}) && { n: n + 1 } }) }),
    { about: 'an action', properties: [invariant('p', ({ n }) => n < 10)] });
  export const ${name}Property = spec(
    system({ name: '${name}-property', define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 9 && { n: n + 1 } }) }),
    { about: 'a property', properties: [invariant('p', ({ n }) => n !== 7 || Boolean(${expression}))] });`;

const rejectionsOf = (name: string, source: string) => [
  `${name}-action: action "up" uses ${source}`,
  `${name}-property: property "p" uses ${source}`,
];

describe.skipIf(CLOCKS.length === 0)('Temporal.Now', () => {
  /** The draft's functions without `ISO` take a calendar first. */
  const call = (name: string, zone = '') =>
    `Temporal.Now.${name}(${name === 'instant' || name.endsWith('ISO') ? '' : "'gregory', "}${zone})`;

  /** The reading of a function at an hour of the virtual clock, in Tokyo or else in the local time zone. */
  function reading(name: string, hour: number, isInTokyo: boolean): string {
    if (name === 'instant') return `2030-01-01T0${hour}:00:00Z`;
    const [date, hours, zone] = isInTokyo
      ? ['2030-01-01', hour + 9, '+09:00[Asia/Tokyo]']
      : ['2029-12-31', hour + 19, '-05:00[America/New_York]'];
    const time = `${String(hours).padStart(2, '0')}:00:00`;
    const text = {
      zonedDateTime: `${date}T${time}${zone}`,
      plainDateTime: `${date}T${time}`,
      plainDate: date,
      plainTime: time,
    };
    return (
      Reflect.get(text, name.replace('ISO', '')) + (name.endsWith('ISO') ? '' : '[u-ca=gregory]')
    );
  }

  test('reads the virtual clock in every function, and a model may call none', async () => {
    const calls = CLOCKS.flatMap((name) => [call(name), call(name, "'Asia/Tokyo'")]);
    const expected = (hour: number) =>
      JSON.stringify(
        CLOCKS.flatMap((name) => [reading(name, hour, false), reading(name, hour, true)]),
      );
    const { verdicts, rejections } = await check(
      'temporal',
      `const { instant } = Temporal.Now;
      const isRight = (hour) =>
        JSON.stringify([${calls}].map(String)) === JSON.stringify(hour === 0 ? ${expected(0)} : ${expected(3)}) &&
        instant().epochMilliseconds === Date.now();
      ${WITH_VIRTUAL_SOURCES}
      ${impure('saved', 'instant()')}
      ${CLOCKS.map((name) => impure(name, call(name))).join('')}`,
    );
    expect(verdicts).toEqual(VIRTUAL);
    expect(rejections.toSorted()).toEqual(
      [
        ...rejectionsOf('saved', 'Temporal.Now.instant'),
        ...CLOCKS.flatMap((name) => rejectionsOf(name, `Temporal.Now.${name}`)),
      ].sort(),
    );
  });

  test('shows that a lease has expired, and means the same as Date.now in the properties of async code', async () => {
    const { verdicts, rejections } = await check(
      'lease',
      `class Store {
        until = 0;
        inside = 0;
        async acquire(time) { return time >= this.until && Boolean((this.until = time + 10_000)); }
        async add(count) { this.inside += count; }
      }
      const now = () => Temporal.Now.instant().epochMilliseconds;
      const work = (delay) => async ({ store }) => {
        await sleep(delay);
        if (!(await store.acquire(now()))) return;
        await store.add(1);
        await sleep(30_000);
        await store.add(-1);
      };
      const lease = (name, isLive, property) => spec(
        inEveryOrder({ name, world: isLive ? () => ({ store: new Store() }) : { store: new Store() }, tasks: { ann: work(0), bob: work(20_000) } }),
        { about: 'a lease of 10 s guards 30 s of work', faults: { slowCall: 0 }, properties: [property] });
      const alone = invariant('p', ({ store }) => store.inside <= 1);
      export const [snapshots, live] = [lease('snapshots', false, alone), lease('live', true, alone)];
      const agrees = () => now() === Date.now();
      export const inSnapshots = lease('in-snapshots', false, invariant('p', agrees));
      export const inLive = lease('in-live', true, invariant('p', agrees));
      export const inEnd = lease('in-end', true, atEnd('p', agrees));`,
    );
    expect(verdicts).toEqual({
      snapshots: 'violated',
      live: 'violated',
      'in-live': 'holds',
      'in-end': 'holds',
    });
    expect(rejections).toEqual(['in-snapshots: property "p" uses Temporal.Now.instant']);
  });
});

test.skipIf(!('randomUUIDv7' in crypto))(
  'randomUUIDv7 has the virtual time and seeded bits, and a model may not call it',
  async () => {
    const times = [0, 3].map((hour) => Date.UTC(2030, 0, 1, hour).toString(16).padStart(12, '0'));
    const [start, later] = times.map(
      (time) =>
        `/^${time.slice(0, 8)}-${time.slice(8)}-7[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/`,
    );
    const { verdicts, rejections } = await check(
      'uuid',
      `import { randomUUIDv7 } from 'node:crypto';
      const isRight = (hour) => (hour === 0 ? ${start} : ${later}).test(randomUUIDv7()) && randomUUIDv7() !== randomUUIDv7();
      ${WITH_VIRTUAL_SOURCES}
      ${impure('uuid', 'randomUUIDv7()')}
      class Store {
        ids = [];
        async addFirst(id) { if (this.ids.length === 0) this.ids.push(id); return [this.ids[0], randomUUIDv7()]; }
      }
      const add = ({ store }) => store.addFirst(randomUUIDv7());
      export const stored = spec(inEveryOrder({ name: 'stored', world: { store: new Store() }, tasks: { ann: add, bob: add } }), {
        about: 'ids that are only stored and returned',
        properties: [invariant('p', ({ store }) => store.ids.length <= 1)],
      });`,
    );
    expect(verdicts).toEqual({ ...VIRTUAL, stored: 'holds' });
    expect(rejections).toEqual(rejectionsOf('uuid', 'crypto.randomUUIDv7'));
  },
);

test.runIf(process.versions.node.startsWith('20.'))('Node.js 20 does not gain randomUUIDv7', () => {
  replaceRandomFunctions();
  expect('randomUUIDv7' in crypto).toBe(false);
});
