import { get, type IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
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
    none: `No scope contains such a state: ${property}`,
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
