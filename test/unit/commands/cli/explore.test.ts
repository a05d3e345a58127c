import { get, type IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { behaviour, integer, invariant, spec, system } from '../../../../checker/index.ts';
import type { PageData } from '../../../../checker/output/explorer/page-data.ts';
import { type Respond, serve } from '../../../../checker/output/explorer/server.ts';
import { run } from './fake-io.ts';
import { smallSpecs } from './small-specs.ts';

/** Starts the explorer, and returns the function that responds to its page. */
const explored = (line: string, files = new Map<string, string>()) =>
  new Promise<Respond>((resolve, reject) => {
    // The command ends only after an error.
    void run(line.split(' '), smallSpecs, { files, onServe: resolve }).then(({ err }) =>
      reject(new Error(err)),
    );
  });

const found = async (respond: Respond, walk: string) =>
  JSON.parse((await respond('/find', walk)) ?? '');

test('the explorer begins with the chosen variant and settings', async () => {
  const respond = await explored('explore room --variant unlocked --set guests=3');
  const page = await respond('/', '');
  expect(page).toContain('"spec":"room","variant":"unlocked","set":{"guests":"3"}');
  expect(await respond('/favicon.ico', '')).toBeUndefined();
});

test('it searches for violations and witnesses', async () => {
  const respond = await explored('explore room');
  const property = 'at most one guest is inside';
  const query = new URLSearchParams({ spec: 'room', variant: 'unlocked', shows: property });
  expect(await found(respond, String(query))).toMatchObject({
    found: { variant: 'unlocked', choices: [0, 0], shows: property },
  });
  query.delete('variant');
  expect(await found(respond, String(query))).toEqual({
    none: `No scope violates "${property}".`,
  });
  expect(await found(await explored('explore vacuous'), 'spec=vacuous&shows=a+crowd')).toEqual({
    none: 'No scope reaches "a crowd".',
  });
});

test('it begins with a written counterexample', async () => {
  const files = new Map<string, string>();
  await run(['check', 'room', '--variant', 'unlocked'], smallSpecs, { files });
  const file = 'counterexamples/room/unlocked.json';
  const page = await (await explored(`explore ${file}`, files))('/', '');
  expect(page).toContain('"choices":[0,0],"taken":2,"shows":"at most one guest is inside"');
  files.set(file, (files.get(file) ?? '').replaceAll('enter', 'leave'));
  await expect(explored(`explore ${file}`, files)).rejects.toThrow('no longer matches the model');
});

test.each([
  ['follows an edit of a default', [], {}],
  ['keeps the overrides of its check', ['--set', 'limit=1'], { limit: '1' }],
])('a saved trace %s', async (_, options, set) => {
  const withLimit = (limit: number) => {
    const counter = system({
      name: 'counter',
      parameters: { limit: integer(limit, { from: 1, to: 9 }) },
      define: () => behaviour({ n: 0 }, { add: ({ n }) => n < 2 && { n: n + 1 } }),
    });
    return spec(counter, {
      about: 'a counter',
      properties: ({ limit }) => [invariant('small', ({ n }) => n < limit)],
    });
  };
  const { files } = await run(['check', 'counter', ...options], [withLimit(2)]);
  const file = [...files.keys()].find((path) => path.endsWith('.json'))!;
  const start = (limit: number, ...more: string[]) =>
    new Promise<[Respond, string]>((resolve) => {
      const onServe = (...served: [Respond, string]) => resolve(served);
      void run(['explore', file, ...more], [withLimit(limit)], { files, onServe });
    });
  const [, restarted] = await start(2);
  const [respond, again] = await start(3, '--restarted', restarted);
  const [, json = ''] = /json">(.*)<\/script>/.exec((await respond('/', '')) ?? '') ?? [];
  const data: PageData = JSON.parse(json);
  expect(data.start.set ?? {}).toEqual(set);
  expect(data.start.shows).toBe('small');
  expect(again).toBe(restarted);
});

test('the server rejects requests for another host name', async () => {
  const address = await serve(async (path) => (path === '/' ? 'a page' : undefined));
  const other = await serve(async () => 'another');
  expect(await (await fetch(address)).text()).toBe('a page');
  expect(await (await fetch(other)).text()).toBe('another');
  expect((await fetch(`${address}nosuch`)).status).toBe(404);
  expect((await fetch(`${address}/`)).status).toBe(404);
  const headers = { host: 'other.example' };
  const answer = await new Promise<IncomingMessage>((resolve) =>
    get(address, { headers }, resolve),
  );
  expect(answer.statusCode).toBe(404);
  answer.destroy();
});

test('the server refuses requests from a page of another origin', async () => {
  const paths: string[] = [];
  const address = await serve(async (path) => String(paths.push(path)), 0);
  const statusOf = (path: string, headers: Record<string, string>) =>
    new Promise((resolve) =>
      get(address + path, { headers }, (response) => resolve(response.resume().statusCode)),
    );
  const from = (site: string, dest: string) => ({ 'sec-fetch-site': site, 'sec-fetch-dest': dest });
  for (const origin of ['https://other.example', 'http://127.0.0.1:1', 'null'])
    expect(await statusOf('find', { origin })).toBe(403);
  expect(await statusOf('find', from('cross-site', 'image'))).toBe(403);
  expect(await statusOf('find', from('same-site', 'document'))).toBe(403);
  expect(await statusOf('', from('cross-site', 'iframe'))).toBe(403);
  expect(paths).toEqual([]);
  expect(await statusOf('', from('cross-site', 'document'))).toBe(200);
  const own = { ...from('same-origin', 'empty'), origin: new URL(address).origin };
  expect(await statusOf('find', own)).toBe(200);
});

test('a search cancels the one before it, and reports its own error', async () => {
  const respond = await explored('explore room');
  const query = 'spec=room&shows=everybody+has+been+inside';
  const [first, second] = await Promise.all([found(respond, query), found(respond, query)]);
  expect(first.none).toContain('cancelled');
  expect(second.found.choices).toHaveLength(4);
  expect((await found(respond, `${query}&set=guests:99`)).none).toContain('guests');
});

test.each(['room', 'specs/room.ts'])(
  'explore %s prints the error of a shared module once',
  async (subject) => {
    const load = () => {
      throw new Error('Unexpected ")"');
    };
    const modules = { 'specs/room.ts': load, 'specs/hall.ts': load };
    const files = new Map([['specs/room.ts', '']]);
    const { code, err } = await run(['explore', subject], modules, { files });
    expect(code).toBe(2);
    expect(err).toMatch(/^specs\/room\.ts could not be loaded.*Unexpected/);
    expect(err.match(/Unexpected/g)).toHaveLength(1);
  },
);
