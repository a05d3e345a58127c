import { describe, expect, test } from 'vitest';
import { packageVersion } from '../../../../checker/commands/io/version.ts';
import {
  behaviour,
  integer,
  invariant,
  reachable,
  spec,
  system,
} from '../../../../checker/index.ts';
import { run } from './fake-io.ts';
import { roomSpec } from './small-specs.ts';

const swept = (line: string) => run(`check room ${line}`.split(' '), [roomSpec]);

test('--sweep checks every combination, and prints one table', async () => {
  const { code, out, files } = await swept('--sweep locked=true,false --sweep guests=1..3');
  expect(code).toBe(1);
  expect(out).toMatchInlineSnapshot(`
    "
      room

      locked  guests   outcome  states  steps
        true       1     holds       3
        true       2     holds       5
        true       3     holds       7
       false       1     holds       3
       false       2  violated       4      2  "at most one guest is inside"
       false       3  violated       4      2  "at most one guest is inside"

    "
  `);
  expect(files.size).toBe(0);
});

test('--sweep can be combined with --set, --variant, limits and --format json', async () => {
  const options = '--variant unlocked --set inside=2 --max-states 2 --format json';
  const { code, out } = await swept(`--sweep guests=2,3 ${options}`);
  expect(code).toBe(3);
  const { version, ...sweep } = JSON.parse(out);
  expect(version).toBe(packageVersion());
  expect(sweep).toMatchInlineSnapshot(`
    {
      "combinations": [
        {
          "complete": false,
          "diagnostics": [],
          "outcome": "inconclusive",
          "property": null,
          "settings": {
            "guests": "2",
          },
          "states": 2,
          "steps": null,
          "verdict": "INCONCLUSIVE",
        },
        {
          "complete": false,
          "diagnostics": [],
          "outcome": "inconclusive",
          "property": null,
          "settings": {
            "guests": "3",
          },
          "states": 2,
          "steps": null,
          "verdict": "INCONCLUSIVE",
        },
      ],
      "spec": "room",
      "variant": "unlocked",
    }
  `);
});

test('a witness that no row reaches fails the sweep, and is named', async () => {
  const crowd = reachable('the room is crowded', () => false);
  const crowded = { ...roomSpec, properties: [...roomSpec.properties, crowd] };
  const { code, out } = await run(['check', 'room', '--sweep', 'guests=1'], [crowded]);
  expect(code).toBe(1);
  expect(out).toContain('"the room is crowded" is unreachable');
});

test.each([
  ['guests=1-2,4', ['1', '2', '4']],
  ['guests=1, 2', ['1', '2']],
  [' "guests = 1 … 3" ', ['1', '2', '3']],
])('--sweep %j means the values %j', async (typed, values) => {
  const line = ['check', 'room', '--sweep', typed, '--format', 'json'];
  const { combinations } = JSON.parse((await run(line, [roomSpec])).out);
  expect(combinations.map(({ settings }: { settings: object }) => settings)).toEqual(
    values.map((guests) => ({ guests })),
  );
});

/** A vote that needs more voters than there may be. */
const vote = system({
  name: 'vote',
  parameters: { voters: integer(3, { from: 1, to: 5 }), quorum: integer(2, { from: 1, to: 5 }) },
  define({ voters, quorum }) {
    if (quorum > voters) throw new RangeError(`no quorum of ${quorum} among ${voters}`);
    return behaviour({ yes: 0 }, { vote: ({ yes }) => yes < quorum && { yes: yes + 1 } });
  },
});
const voteSpec = spec(vote, {
  about: 'a vote',
  properties: [invariant('is small', ({ yes }) => yes < 5)],
});

describe('a sweep continues after combinations that are impossible: 2', () => {
  const line = 'check vote --sweep voters=1,2 --sweep quorum=1,2'.split(' ');

  test('as text', async () => {
    const { code, out } = await run(line, [voteSpec]);
    expect(code).toBe(2);
    expect(out.replace(/:\d+\)/, ':LINE)')).toMatchInlineSnapshot(`
      "
        vote

        voters  quorum      outcome  states  steps
             1       1        holds       2
             1       2  not checked                 vote: the model cannot be built with these parameters:
                                                    no quorum of 2 among 1 at define
                                                    (test/unit/commands/cli/sweep.slow.test.ts:LINE)
             2       1        holds       2
             2       2        holds       3

      "
    `);
  });

  test('as JSON', async () => {
    const { code, out } = await run([...line, '--format', 'json'], [voteSpec]);
    expect(code).toBe(2);
    const { spec, combinations } = JSON.parse(out.replace(/:\d+\)/, ':LINE)'));
    expect(spec).toBe('vote');
    expect(combinations).toHaveLength(4);
    expect(combinations[1]).toMatchInlineSnapshot(`
      {
        "complete": false,
        "diagnostics": [],
        "error": "vote: the model cannot be built with these parameters: no quorum of 2 among 1
        at define (test/unit/commands/cli/sweep.slow.test.ts:LINE)",
        "outcome": "inconclusive",
        "property": null,
        "settings": {
          "quorum": "2",
          "voters": "1",
        },
        "states": 0,
        "steps": null,
        "verdict": "NOT CHECKED",
      }
    `);
  });
});

describe('settings that assume excludes', () => {
  const majoritySpec = spec(vote, {
    about: 'a vote by majority',
    properties: [invariant('is small', ({ yes }) => yes < 5)],
    assume: ({ voters, quorum }) => quorum * 2 > voters,
    variants: { half: { set: { voters: 2, quorum: 1 }, violates: 'is small' } },
  });

  test('is rejected in one line: 2', async () => {
    const { code, err } = await run('check vote --set voters=4'.split(' '), [majoritySpec]);
    expect(code).toBe(2);
    expect(err).toMatch(
      /^vote: voters=4 quorum=2 violates the spec's assumption \(.* \* 2 > .*\. Choose other values\.\n$/,
    );
  });

  test('is marked in a sweep', async () => {
    const line = 'check vote --sweep voters=3,4'.split(' ');
    const { code, out } = await run(line, [majoritySpec]);
    expect(code).toBe(2);
    expect(out).toMatch(/^ +3 +holds +3$/m);
    expect(out).toMatch(/^ +4 +not checked +vote: voters=4 quorum=2 violates/m);
  });

  test('is allowed in variants, which may break it on purpose', async () => {
    const { out } = await run('check vote --variant half'.split(' '), [majoritySpec]);
    expect(out).toContain('HOLDS  vote, variant half');
  });
});
