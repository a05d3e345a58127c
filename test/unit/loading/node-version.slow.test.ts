import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';

const versions = (value: Readonly<Record<string, string>>) =>
  `Object.defineProperty(process, 'versions', { value: ${JSON.stringify(value)} });`;

/** Runs the command after some code. */
const startedAfter = (code: string) =>
  started([], 'check', {
    NODE_OPTIONS: `--import "data:text/javascript,${encodeURIComponent(code)}"`,
  });

const withoutChecksums = `import zlib from 'node:zlib'; delete zlib.crc32;`;

test.each([
  [
    versions({ node: '24.3.0', bun: '1.5.2' }),
    'Holds requires Node.js 20.15 or later; this is Bun 1.5.2.\n',
  ],
  [
    versions({ node: '24.3.0', deno: '2.9.6' }),
    'Holds requires Node.js 20.15 or later; this is Deno 2.9.6.\n',
  ],
  [versions({ node: '20.14.0' }), 'Holds requires Node.js 20.15 or later; this is 20.14.0.\n'],
  [
    `${withoutChecksums}${versions({ node: '22.1.0' })}`,
    'Holds requires Node.js 20.15 or later, but not 21.0 to 22.1; this is 22.1.0.\n',
  ],
])('Bun, Deno or an older Node.js is rejected in one line', async (older, message) => {
  const { code, err } = await startedAfter(older);
  expect({ code, err }).toEqual({ code: 2, err: message });
});
