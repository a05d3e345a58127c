import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { responderTo } from '../../../../checker/async/reexecution/world.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { unreachedListener } from '../../../support/unreached-listener.ts';

const BANK = await unreachedListener();

/** Posts a body, and returns the status, the header `x-id` and the body of the response. */
type Client = (url: string, body: string) => Promise<string>;

const withFetch =
  (send: typeof fetch): Client =>
  async (url, body) => {
    const response = await send(url, { method: 'POST', headers: { key: 'k' }, body });
    return `${response.status} ${response.headers.get('x-id')} ${await response.text()}`;
  };

const withHttp =
  (options: http.RequestOptions = {}): Client =>
  async (url, body) => {
    const { request } = url.startsWith('https') ? https : http;
    const sent = request(url, { method: 'POST', headers: { key: 'k' }, ...options });
    sent.on('timeout', () => options.timeout && sent.destroy(new Error('too slow'))).end(body);
    const [response] = await once(sent, 'response');
    return `${response.statusCode} ${response.headers['x-id']} ${await text(response)}`;
  };

const CLIENTS = Object.entries({
  'a fetch that was saved before the check': withFetch(fetch),
  'a fetch that was saved before Holds was loaded': withFetch(
    Reflect.get(fetch, Symbol.for('holds.original')),
  ),
  'node:http': withHttp(),
});

class Bank {
  readonly origin: string | undefined;
  readonly charges: string[] = [];

  constructor(origin?: string) {
    this.origin = origin;
  }
  async fetch(request: Request) {
    const { method, url, headers } = request;
    this.charges.push(`${method} ${url} ${headers.get('key')} ${await request.text()}`);
    return new Response('paid', { status: 201, headers: { 'x-id': `${this.charges.length}` } });
  }
}

function checkShop(origin: string, shop: () => Promise<string>, set = {}) {
  const world = () => ({ bank: new Bank(origin) });
  const model = inEveryOrder({ name: 'shop', world, tasks: { shop } });
  const shopping = spec(model, {
    about: 'x',
    properties: [
      atEnd('one charge', ({ bank, shop }) => {
        if (shop.at !== 'done') return;
        expect(bank.charges).toEqual([`POST ${new URL(origin).origin}/pay?id=1 k 30`]);
        expect(shop.result).toBe('201 1 paid');
      }),
    ],
  });
  return check(shopping, { set });
}

describe.each(CLIENTS)('a fake responds to %s', (_, post) => {
  const pay = () => post(`https://${BANK}/pay?id=1`, '30');

  test.each(['http://HOST', 'https://HOST/'])('at %s', async (form) => {
    const origin = form.replace('HOST', BANK);
    // The real fetch reads the clock, so time would also pass.
    const checked = await checkShop(origin, () => post(new URL('/pay?id=1', origin).href, '30'), {
      lateStart: 0,
      slowCall: 0,
    });
    expect(checked).toMatchObject({ outcome: 'holds', states: 1, diagnostics: [] });
  });

  test('and a retry after a lost response pays twice', async () => {
    const checked = await checkShop(`https://${BANK}`, () => pay().catch(pay), { loss: 1 });
    expect(checked.counterexample?.text).toContain(
      `POST https://${BANK}/pay → 201, but the response is lost`,
    );
  });

  test('and a loss that escapes is no bug', async () => {
    const checked = await checkShop(`https://${BANK}`, pay, { loss: 1 });
    expect(checked).toMatchObject({ outcome: 'holds', diagnostics: [] });
  });

  test('only at its origin', () =>
    expect(checkShop(`http://${BANK}`, pay)).rejects.toThrow(
      `shop requests https://${BANK}/pay, but no fake answers it`,
    ));
});

test('a request with the default port belongs to the origin without it', () => {
  const bank = new Bank('https://127.0.0.1/');
  expect(responderTo('https://127.0.0.1:443/pay', { bank })).toEqual(['bank', bank]);
  expect(responderTo('https://127.0.0.2/pay', { bank })).toBeUndefined();
});

test('the timeout of a request follows virtual time', async () => {
  const model = inEveryOrder({
    name: 'slow',
    world: () => ({ bank: { fetch: () => new Promise(() => {}) } }),
    tasks: { shop: () => withHttp({ timeout: 3_600_000 })(`http://${BANK}`, '').catch(String) },
  });
  const slow = spec(model, {
    about: 'x',
    properties: [atEnd('slow', ({ shop }) => shop.result === 'Error: too slow')],
  });
  expect((await check(slow)).outcome).toBe('holds');
});

describe('a server of this process', () => {
  /** It redirects, compresses its response, and calls a fake in the name of its client. */
  const app = http.createServer(async (request, response) => {
    if (request.url === '/old') return void response.writeHead(307, { location: '/' }).end();
    const paid = await withHttp()(`https://${BANK}/pay`, await text(request));
    if (request.headers['accept-encoding'] === undefined) response.end(paid);
    else response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(paid));
  });
  beforeAll(() => once(app.listen(0, '127.0.0.1'), 'listening').then(() => {}));
  afterAll(() => void app.close());

  test.each([...CLIENTS, ['fetch', withFetch((...args) => fetch(...args))] as const])(
    'answers %s, even beside a fake for all origins',
    async (name, post) => {
      const url = `http://127.0.0.1:${Object(app.address()).port}/${name.includes('fetch') ? 'old' : ''}`;
      const model = inEveryOrder({
        name: 'app',
        world: () => ({ bank: new Bank() }),
        tasks: { ann: () => post(url, 'ann'), bob: () => post(url, 'bob') },
      });
      const first = spec(model, {
        about: 'x',
        properties: [atEnd('first', ({ ann }) => ann.result?.endsWith('201 1 paid'))],
      });
      const { counterexample } = await check(first);
      expect(counterexample?.text.match(/\w+ +POST \S+ → 201/g)).toEqual([
        `bob  POST https://${BANK}/pay → 201`,
        `ann  POST https://${BANK}/pay → 201`,
      ]);
    },
  );
});
