import { describe, expect, test } from 'vitest';
import { atMost, deadlockFree, eventually, type Subject } from '../../../checker/index.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';
import { traitor, voting, withDecision } from './voting.ts';

describe('rejections', () => {
  test.each<[string, Parameters<typeof voting>[0]]>([
    [
      'cannot be checked with network=fifo',
      { settings: { scopes: { ordered: { network: 'fifo' } } } },
    ],
    ['cannot be checked with network=unordered', { settings: { network: undefined } }],
    ['crashing names the role adversary', { settings: { crashing: ['adversary'] } }],
    [
      'byzantine=1 cannot be combined with an adversary',
      { settings: { faults: { byzantine: 1 } } },
    ],
    [
      'the bound size limits the role adversary',
      {
        settings: {
          bounds: {
            size: atMost<Subject & { locals: { adversary: unknown } }, 'adversary'>(
              1,
              'adversary',
              () => 0,
            ),
          },
        },
      },
    ],
    ['would silence the adversary', { settings: { without: ['invent'] } }],
    [
      '"it ends" is about progress',
      { settings: { properties: [eventually('it ends', () => true)] } },
    ],
    ['"it moves" is about progress', { settings: { properties: [deadlockFree('it moves')] } }],
    ['has 2 adversary processes', { roles: { accomplice: traitor() } }],
    ['has 0 adversary processes', { roles: { adversary: { ...traitor(), count: 0 } } }],
    [
      'it needs no correct signer',
      { powers: { traitors: 3, invents: () => [{ kind: 'propose', block: 'A' }] } },
    ],
    ['it must be a positive integer', withDecision({ quorum: () => 8 / 3 })],
    ['no field of "vote" named "blok"', withDecision({ same: ['blok'] })],
    ['justifies of certificate decision: result is', withDecision({ justifies: () => undefined })],
  ])('%s', async (message, options) => {
    expect(await checkCommand(voting(options))).toMatchObject({
      code: 2,
      text: expect.stringContaining(message),
    });
  });

  test('a malformed definition is rejected at once', () => {
    expect(() => traitor({ traitors: -1 })).toThrow('definition.traitors');
    expect(() => voting(withDecision({ signers: 3 }))).toThrow('"signers"');
  });

  test('an impure justifies is rejected', async () => {
    let calls = 0;
    const justifies = () => [{ kind: 'certificate', block: calls++ }];
    expect(await checkCommand(voting(withDecision({ justifies })))).toMatchObject({
      code: 2,
      text: expect.stringContaining('different results'),
    });
  });
});
