// Unchanged npm packages on the in-memory network. Each bug has a harness, and a script that confirms it on loopback sockets without Holds.
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { write } from '../../support/pages.ts';
import { ended, offlineEnv } from '../../unit/commands/cli/started.ts';
import { expectWellTyped, installedPackages } from './harnesses.ts';

const SOURCES = 'test/e2e/package/network-packages';
const FILES = readdirSync(SOURCES).filter((name) => /\.m?[jt]s$/.test(name));
let cwd = '';

beforeAll(() => {
  cwd = mkdtempSync(join('test', '.network-packages-'));
  symlinkSync(installedPackages(SOURCES), join(cwd, 'node_modules'));
  write(cwd, new Map(FILES.map((name) => [name, readFileSync(join(SOURCES, name), 'utf8')])));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

async function run(...args: readonly string[]) {
  const { code, out, err } = await ended(spawn(process.execPath, args, { cwd, env: offlineEnv() }));
  return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
}

const holds = (...args: readonly string[]) =>
  run(resolve('checker/commands/cli/holds.mjs'), ...args);

function stepsInManual(command: readonly string[]): string | undefined {
  const line = command.map((word) => (word.includes(' ') ? `"${word}"` : word)).join(' ');
  const rows = readFileSync('docs/explanations/real-world-bugs.md', 'utf8').split('\n');
  const row = rows.find((one) => one.includes(`| \`${line}\` |`));
  return row?.split('|').at(-2)?.trim();
}

interface Bug {
  readonly command: readonly string[];
  /** The steps that make it this bug. */
  readonly trace: RegExp;
  readonly script?: string;
  readonly output?: RegExp;
}

const BUGS: Readonly<Record<string, Bug>> = {
  'socket.io repeats an event if its connection ends before CONNECT': {
    command: ['socket-io.mts'],
    trace: /receives ‹42\["news","a".*a delay.*got \+ \[a, a\].*loses ‹40\{sid/,
    script: 'socket-io-plain.mjs',
    output:
      /control: emitted 0,1,3, got 0,1,3,.*second break: emitted 0,1,3, got 0,1,1,3, recovered true/,
  },
  'socket.io loses a broadcast during an async middleware': {
    command: [
      'socket-io.mts',
      '--set',
      'middleware=async',
      '--property',
      'a recovered client has every event',
    ],
    trace:
      /receives ‹40\{"pid"\S+ from client \d+ server announce begins, returns: early.*got \[\]/,
    script: 'socket-io-plain.mjs',
    output: /middleware: emitted 0,1,2,3, got 0,1,3, recovered true/,
  },
  'aedes repeats a message with QoS 2': {
    command: ['aedes.mts', '--set', 'disconnect=1', '--property', 'no message arrives twice'],
    trace: /m2 begins.*pubrel \d+ from broker.*breaks.*got \[m1, m2, m2\]/,
    script: 'aedes-plain.mjs',
    output:
      /first connection receives m1.*first connection receives m2.*second connection receives m\d/,
  },
  'aedes loses a message with QoS 2 if segments merge': {
    command: ['aedes.mts'],
    trace: /pubrel (\d+) \+ pubrel \1 .*got \[m2\]/,
  },
  'Hocuspocus ignores connect() right after disconnect()': {
    command: ['hocuspocus.mts'],
    trace: /offline begins.* 2 ([\d:.]+ )?tab online begins.*early/,
    script: 'hocuspocus-plain.mjs',
    output: /After 500 ms: connected, with 0 .*After 0 ms: disconnected, with [1-9]/,
  },
  'MQTT.js stays disconnecting after reconnect() on a dead connection': {
    command: ['mqtt.mts'],
    trace: /publish begins.*reconnect begins.*state online → disconnecting/,
    script: 'mqtt-plain.mjs',
    output:
      /Without reconnect\(\): connected true.*With reconnect\(\): connected false, disconnecting true/,
  },
  '@markwylde/liferaft commits different first commands': {
    command: ['markwylde-liferaft.mts'],
    trace:
      /a delay.*leads false → true.*a \{applied \[b\]\}, b \{applied \[b\]\}, c \{applied \[c\]\}/,
    script: 'markwylde-liferaft-plain.mjs',
    output: /The old leader applied first, and the new one second/,
  },
  'Logux applies an action twice': {
    command: ['logux.mts'],
    trace: /a delay.*client \{seen \[server, client, client\]\}/,
    script: 'logux-plain.mjs',
    output: /server \[increment\], client \[increment,increment\]/,
  },
  'antietcd keeps holding elections while a node is down': {
    command: ['antietcd-elections.mts'],
    trace: /a crashes.*term 11 → 12/,
    script: 'antietcd-elections-plain.mjs',
    output: /With three nodes: 0 elections.*With two nodes: ([4-9]|\d\d) elections/,
  },
  'automerge-repo dies of a reset during the handshake': {
    command: ['automerge-repo.mts', '--set', 'silentBreaks=false'],
    trace: /client dies of an uncaught Error: \w+ ECONNRESET/,
    script: 'automerge-reset-plain.mjs',
    output: /The client dies of an uncaught error: \w+ ECONNRESET/,
  },
  'automerge-repo stays stale after a silent break': {
    command: ['automerge-repo.mts'],
    trace: /client is not told.*server \{keys \[server\]\}, client \{keys \[\]\}/,
    script: 'automerge-silent-plain.mjs',
    output: /server \{"version":2\}, client \{"version":1\}/,
  },
  '@hapi/nes stops reconnecting if a connection ends during hello': {
    command: ['nes.mts'],
    trace: /breaks.*dials server.*a delay.*WebSocket close.*client \{isConnected false\}/,
    script: 'nes-plain.mjs',
    output:
      /One break: 2 connections, connected true.*Two breaks: 2 connections, connected false, willReconnect true/,
  },
  'Durable Streams resends a batch forever after seven idle days': {
    command: ['durable-streams.mts'],
    trace: /after a pause of \d+ days.*(HTTP 409 ‹Producer sequence gap›.*){3}requests 6, errors 0/,
    script: 'durable-streams-plain.mjs',
    output:
      /6 idle days: flushed true, 1 requests.*8 idle days: flushed false, \d{2,} requests, 0 errors/,
  },
};

describe.each(Object.entries(BUGS))('%s', (_, { command, trace, script, output }) => {
  test('with Holds, and in a replay', async () => {
    const { code, text } = await holds('check', ...command);
    expect(text).toMatch(trace);
    expect(code).toBe(1);
    if (script) expect(text).toContain(`fails after ${stepsInManual(command)} steps`);
    const [file = ''] = /counterexamples\/\S+\.json/.exec(text) ?? [];
    expect((await holds('replay', file)).text).toMatch(/confirmed/i);
  });

  test.runIf(script)('without Holds', async () => {
    expect(await run(`${script}`)).toEqual({ code: 0, text: expect.stringMatching(output ?? '') });
  });
});

test.each([['chat.mts'], ['antietcd.mts', '--set', 'preemptions=0']])(
  '%s holds',
  async (...args) => {
    const { code, text } = await holds('check', ...args);
    expect(text).toContain(' HOLDS ');
    expect(code, text).toBe(0);
  },
);

test('the harnesses and scripts are well typed, without casts', () => {
  expectWellTyped(cwd, FILES, { allowJs: true, checkJs: true });
});
