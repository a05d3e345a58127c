import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  noteVariable,
  piecesOf,
  redactProse,
  redactText,
} from '../../../../checker/language/values/secrets.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');

test.each([
  [
    'redis://:Tq4%2Fw%20z8Lm@cache.test',
    ['Tq4%2Fw%20z8Lm', 'Tq4/w z8Lm', base64('ann:Tq4/w z8Lm')],
  ],
  ['amqp://app:n8@R^c=2x@queue.test/shop', ['n8@R^c=2x', 'n8%40R%5Ec%3D2x']],
  ['mongodb://app:G6vd1pXs@a.test:1,b.test:2/shop', ['G6vd1pXs']],
  ['postgres://app:hunter7@/shop?host=/run', ['hunter7']],
  ['nats://a:firstOne1@a.test,nats://b:secondOne2@b.test', ['firstOne1', 'secondOne2']],
  ['postgres://db.test/shop?user=app&password=mW3%26kd0e&ssl=true', ['mW3&kd0e']],
  ['mysql://app:50%off-now@db.test', ['50%off-now']],
])('the password of %s is hidden by itself', (url, spellings) => {
  noteVariable('SERVER_URL', url);
  for (const text of spellings) expect(redactText(`(${text})`)).toBe('($SERVER_URL.password)');
});

test('an everyday password leaves data alone, and one that the URL repeats is no secret', () => {
  for (const password of ['lantern', 'postgres', 'password', 'warehouse'])
    noteVariable('LOCAL_URL', `postgres://app:${password}@db.test/warehouse`);
  const text = 'lantern lanterns postgres password warehouse';
  expect(redactText(text)).toBe(text);
  expect(redactProse(text)).toBe('… lanterns postgres password warehouse');
});

test('Base64 is hidden at every alignment, in both alphabets and in a URL', () => {
  const word = fc.stringMatching(/^[a-z:]{0,5}$/);
  const key = fc.string({ minLength: 8, maxLength: 10 }).map((text) => `Kq7${text}äZ`);
  fc.assert(
    fc.property(word, key, word, (before, secret, after) => {
      noteVariable('ENCODED_KEY', secret);
      const bytes = Buffer.from(before + secret + after);
      const standard = bytes.toString('base64');
      for (const text of [standard, bytes.toString('base64url'), encodeURIComponent(standard)])
        expect(redactText(`/keys/${text}/use`)).toBe('/keys/$ENCODED_KEY/use');
    }),
    { numRuns: 30 },
  );
});

test('secrets that are encoded together, or inside another one, are hidden as a whole', () => {
  const [id, key] = ['client-7Hq2Lm9Xw', 'Vb?4n~Tc>8eRk1Zs'];
  const token = `header.${base64(`{"sub":"${id}"}`)}.signature-d5Jp`;
  for (const [name, value] of Object.entries({ ID: id, KEY: key, TOKEN: token }))
    noteVariable(`CLIENT_${name}`, value);
  expect(redactText(`${base64(`${id}:${key}`)} ${token}`)).toBe('$CLIENT_ID $CLIENT_TOKEN');
  expect(redactText(`${base64(`a${key}`).slice(0, 14)}…`)).toBe('$CLIENT_KEY…');
  expect(redactText(Buffer.from(base64(`a${key}`)).toString('hex'))).toBe('$CLIENT_KEY');
  expect(redactText(JSON.stringify(`a\n${base64(key)}`))).toBe('"a\\n$CLIENT_KEY"');
});

test('a variable that differs between nodes has the pieces of all its values', () => {
  noteVariable('NODE_KEY', 'Xk4vPq8ZtW2mLr');
  noteVariable('NODE_KEY', 'Bn7cHd1YsJ5gFu');
  expect(piecesOf('NODE_KEY')).toEqual(expect.arrayContaining(['Xk4vPq', 'Bn7cHd']));
});
