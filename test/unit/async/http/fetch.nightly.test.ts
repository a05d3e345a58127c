// Compares what `fetch` does in a check, on a network and against a fake, with what it does on loopback sockets.
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { unreachedListener } from '../../../support/unreached-listener.ts';
import { listening, outcomesOf, PORT, SERVER, sleep, specOf } from '../network/support.ts';
import { adding, createAgent, defaultAgent, install, through } from './undici.ts';

const FAKE = `http://${await unreachedListener()}`;
const NODE = `http://${SERVER}:${PORT}`;

afterEach(() => install(defaultAgent));

const outcomeOf = (url: string, options: RequestInit = {}): Promise<string> =>
  fetch(url, options)
    .then((response) => response.text())
    .catch(({ message, cause }) => `${message}: ${cause?.code} ${cause?.message}`);

/** Echoes the body, but never responds to `/silent`, and never ends its response to `/half`. */
const createServer = () =>
  http.createServer((request, response) => {
    if (request.url === '/half') response.write('half');
    else if (request.url !== '/silent') text(request).then((body) => response.end(body), String);
  });

function respond(request: Request) {
  if (request.url.endsWith('/silent')) return new Promise(() => {});
  if (!request.url.endsWith('/half')) return request.text().then((body) => new Response(body));
  return new Response(new ReadableStream({ start: (body) => body.enqueue(Buffer.from('half')) }));
}

type Client = (origin: string) => Promise<string>;

async function realOrigin(server: http.Server): Promise<string> {
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${await listening(server.listen(0, '127.0.0.1'))}`;
}

/** The client's result in the usual order. */
async function onNetwork(client: Client, serve = createServer): Promise<string | undefined> {
  let result: string | undefined;
  const go = async () => {
    // A check without a connection is rejected.
    await outcomeOf(NODE, through(defaultAgent));
    result = await client(NODE);
  };
  const tasks = { server: () => serve().listen(PORT), client: () => ({ go }) };
  const nodes = specOf(tasks, () => true);
  const { counterexample } = await check(nodes, { schedule: ['writes:apart'] });
  expect(counterexample?.text).toBeUndefined();
  return result;
}

/** The client's results in all executions, with a fake in the world. */
async function withFake(client: Client, origin = FAKE): Promise<string> {
  const results = new Set<unknown>();
  const world = () => ({ api: { origin: FAKE, fetch: respond } });
  // A check in which no request arrives is rejected.
  const ann = () => outcomeOf(FAKE, through(defaultAgent)).then(() => client(origin));
  const model = inEveryOrder({ name: 'api', world, tasks: { ann } });
  const noting = spec(model, {
    about: 'x',
    properties: [atEnd('noted', ({ ann }) => results.add(ann.result).size > 0)],
  });
  const { counterexample } = await check(noting);
  expect(counterexample?.text).toBeUndefined();
  return [...results].join(' | ');
}

async function expectEverywhere(client: Client, expected: RegExp): Promise<void> {
  const real = await client(await realOrigin(createServer()));
  expect(real).toMatch(expected);
  expect(await onNetwork(client)).toBe(real);
  expect(await withFake(client)).toBe(real);
}

const streamed = (method: string, headers = {}): RequestInit => ({
  method,
  headers,
  body: new Blob(['text']).stream(),
  duplex: 'half',
});

const sized = (length: string): RequestInit => ({
  method: 'POST',
  headers: { 'content-length': length },
  body: 'text',
});

describe('headers', () => {
  test.each([
    ['transfer-encoding', 'chunked', /UND_ERR_INVALID_ARG/],
    ['Keep-Alive', 'timeout=5', /UND_ERR_INVALID_ARG/],
    ['upgrade', 'h2c', /UND_ERR_INVALID_ARG/],
    ['expect', '100-continue', /UND_ERR_NOT_SUPPORTED/],
    // Only older versions of undici refuse this.
    ['connection', 'TE', /^text$|UND_ERR_INVALID_ARG/],
    ['connection', 'close', /^text$/],
    ['content-length', '4', /^text$/],
    ['content-length', '9', /UND_ERR_REQ_CONTENT_LENGTH_MISMATCH/],
  ])('%s: %s', (name, value, expected) =>
    expectEverywhere((origin) => outcomeOf(origin, streamed('POST', { [name]: value })), expected),
  );

  test.each<[string, () => RequestInit, RegExp]>([
    ['a length without a body', () => ({ headers: { 'content-length': '4' } }), /^$/],
    ['the length of a string', () => sized('4'), /^text$/],
    ['a wrong length of a string', () => sized('9'), /^fetch failed/],
    ['a streamed DELETE', () => streamed('DELETE'), /^text$/],
  ])('%s', (_, options, expected) =>
    expectEverywhere((origin) => outcomeOf(origin, options()), expected),
  );
});

describe("the code's own timeouts", () => {
  const HEADERS = /UND_ERR_HEADERS_TIMEOUT/;

  test('of an installed Agent', () => {
    install(createAgent({ headersTimeout: 100 }));
    return expectEverywhere((origin) => outcomeOf(`${origin}/silent`), HEADERS);
  });

  test('of an Agent that is passed to fetch', () =>
    expectEverywhere(
      (origin) => outcomeOf(`${origin}/half`, through(createAgent({ bodyTimeout: 100 }))),
      /UND_ERR_BODY_TIMEOUT/,
    ));

  const timed =
    (options: object): Client =>
    async (origin) => {
      const start = Date.now();
      const outcome = await outcomeOf(`${origin}/silent`, through(adding(options)));
      return `${outcome.match(HEADERS)} after ${Date.now() - start}`;
    };

  test.each([2000, 400_000])('of a request expire after %i ms, and no sooner', async (limit) => {
    const client = timed({ headersTimeout: limit });
    const expected = `UND_ERR_HEADERS_TIMEOUT after ${limit}`;
    expect(await onNetwork(client)).toBe(expected);
    expect(await withFake(client)).toBe(expected);
    expect(await withFake(client, await realOrigin(createServer()))).toBe(expected);
  });

  test('leave the other defaults in force', async () =>
    expect(await onNetwork(timed({ bodyTimeout: 5 }))).toBe(
      'UND_ERR_HEADERS_TIMEOUT after 300000',
    ));

  test('of a body begin again with each chunk', async () => {
    const dripping = () =>
      http.createServer(async (_, response) => {
        for (const chunk of 'abc') await sleep(response.write(chunk) ? 800 : 0);
        response.end();
      });
    const client: Client = (origin) => outcomeOf(origin, through(adding({ bodyTimeout: 1000 })));
    expect(await onNetwork(client, dripping)).toBe('abc');
  });

  test('can be exceeded by a delay, unlike the defaults', async () => {
    const outcomesWith = (options: object) => {
      let result = '';
      const go = async () => {
        result = await outcomeOf(NODE, through(createAgent(options)));
      };
      const tasks = { server: () => createServer().listen(PORT), client: () => ({ go }) };
      return outcomesOf(tasks, () => result.match(/UND_ERR_(\w+)/)?.[1] ?? 'ok');
    };
    expect(await outcomesWith({})).toEqual(['ok']);
    const outcomes = await outcomesWith({ connect: { timeout: 500 }, headersTimeout: 2000 });
    expect(outcomes.toSorted()).toEqual(['CONNECT_TIMEOUT', 'HEADERS_TIMEOUT', 'ok']);
  });
});

describe('a dispatcher that Holds cannot imitate is rejected', () => {
  const REJECTION = /uses its own undici dispatcher.*Nothing was sent.*headersTimeout/s;
  const wrapping = (inner = createAgent()) => ({ dispatch: inner.dispatch.bind(inner) });

  test.each<[string, () => RequestInit]>([
    ['a wrapper', () => through(wrapping())],
    ['another option', () => through(createAgent({ maxResponseSize: 1 }))],
    ['a factory', () => through(createAgent({ factory: () => createAgent() }))],
    ['one that a task installs', () => install(wrapping()) ?? {}],
  ])('%s', async (_, options) => {
    const client: Client = (origin) => outcomeOf(origin, options());
    await expect(onNetwork(client)).rejects.toThrow(REJECTION);
    await expect(withFake(client)).rejects.toThrow(REJECTION);
  });

  test('but options for connections only on a network', async () => {
    install(createAgent({ keepAliveTimeout: 60_000, connect: { rejectUnauthorized: false } }));
    await expect(onNetwork(outcomeOf)).rejects.toThrow(REJECTION);
    expect(await withFake(outcomeOf)).toBe('');
  });
});

describe('the header Date', () => {
  const createDated = () =>
    http.createServer((request, response) => {
      if (request.url === '/none') response.sendDate = false;
      response.writeHead(200, request.url === '/own' ? ['DATE', 'Sun, 06 Nov 1994'] : []).end();
    });
  const ages: Client = async (origin) => {
    const found: unknown[] = [];
    for (const path of ['/', '/own', '/none']) {
      const date = (await fetch(origin + path)).headers.get('date');
      found.push(Math.abs(Date.now() - Date.parse(date ?? '')) < 10_000 ? 'now' : date);
    }
    return JSON.stringify(found);
  };
  const twice: Client = async (origin) => {
    await ages(origin);
    await sleep(60_000);
    return ages(origin);
  };

  test("follows the virtual clock, and the server's choices", async () => {
    const origin = await realOrigin(createDated());
    const real = await ages(origin);
    expect(real).toBe('["now","Sun, 06 Nov 1994",null]');
    expect(await onNetwork(twice, createDated)).toBe(real);
    expect(await withFake(twice, origin)).toBe(real);
  });
});
