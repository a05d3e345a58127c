/** The source of a model and its spec, with edits that weaken its guarantees and edits that do not. */

import { CHECKER } from '../../../loading/door.ts';

export const MODEL = `import { behaviour, integer, rulebook, system, vocabulary } from ${CHECKER};
const { role, protocol, step, sendAll } = vocabulary<{ kind: 'ping' }, 'sender' | 'receiver'>();
export const LIMITS = { count: 2, unrelated: 7 };
export const rules = rulebook({ isEnough: (count: number) => count >= 1, isNew: () => true });
export function isSmall(count: number): boolean {
  if (count < 0) return false;
  return count <= LIMITS.count;
}
export const pings = protocol({
  name: 'pings',
  rules,
  parameters: { senders: integer(2, { from: 1, to: 3 }), slack: integer(0, { from: 0, to: 9 }) },
  roles: ({ senders }) => ({
    sender: { count: senders, role: role<number>({
      initial: () => 0,
      actions: { ping: (sent, { all }) => sent === 0 && step(1, sendAll(all('receiver'), { kind: 'ping' })) },
    }) },
    receiver: { count: 1, role: role<number>({ initial: () => 0, on: { ping: (count) => step(count + 1) } }) },
  }),
});
export const rising = system({
  name: 'rising',
  define: () => behaviour({ sent: 0 }, { add: ({ sent }) => ({ sent: sent + 1 }) }),
});
`;

export const SPEC = `import * as holds from ${CHECKER};
import { isSmall, pings, rising, rules } from '../models/NAME.ts';
const { atMost, because, each, eventually, formula, invariant, reachable, refines, some, weak } = holds;
const below = (limit: number) => invariant(\`below \${limit > 5 ? 'ten' : 'five'}\`, each('receiver', (count) => count < limit));
class Range {
  #top: number;
  constructor(top: number) { this.#top = top; }
  has(count: number) { return count <= this.#top; }
}
class Inherited extends Range {}
class Margin { extra = 0; }
const range = new Inherited(4);
const margins = [new Margin()];
const allSent = ({ sender }) => sender.every((sent) => sent === 1);
const observed = holds.observe(pings, { initial: 0, note: { receiver: (before, after) => after - before || undefined }, record: (sum, more) => sum + more });
export const pingsSpec = holds.spec(observed, {
  name: 'NAME',
  about: 'senders ping a receiver',
  properties: ({ slack }) => [
    invariant('few arrive', each('receiver', (count) => isSmall(count) || because('too many'))),
    invariant('in range', ({ receiver, sender }) => receiver.every((count) => range.has(count) && count <= sender.size + slack + margins.at(0).extra)),
    [5, 10].map(below),
    reachable('one arrives', some('receiver', (count) => rules.isEnough(count))),
    reachable('all are sent', allSent),
    eventually('one is sent', some('sender', (sent) => sent > 0), { fairness: weak('ping', 'deliver') }),
    formula('sent stays sent', ({ always, implies }) => always(implies(allSent, always(allSent)))),
    refines('it counts', rising, { map: ({ sender }) => ({ sent: sender.count((sent) => sent > 0) }) }),
  ],
  bounds: { most: atMost(6, 'receiver', (count) => count) },
  faults: { pause: 1 },
  spare: { isNew: 'it is never called' },
  scopes: { reliable: {}, lossy: { loss: 1 } },
  variants: { twice: { set: { duplication: 1 }, violates: 'few arrive' } },
});
`;

/** A replacement in the model and the spec. */
export type Edit = readonly [from: string | RegExp, to: string];

const changed = (name: string) => `changed: the definition of "${name}" has changed`;

/** Each edit with the only change that it causes. */
export const WEAKENINGS: Readonly<Record<string, readonly [string, ...Edit]>> = {
  'an imported helper': [
    changed('few arrive'),
    'count < 0) return false',
    'count < 0) return true',
  ],
  'a constant that a helper reads': [changed('few arrive'), 'count: 2', 'count: 200'],
  'an argument of a factory': [changed('below ten'), '[5, 10]', '[5, 1000]'],
  'a private field': [changed('in range'), 'Inherited(4)', 'Inherited(40)'],
  'a field of a class without methods': [changed('in range'), 'extra = 0', 'extra = 9'],
  'an inherited method': [changed('in range'), 'count <= this.#top', 'count <= this.#top + 1'],
  'a parameter that a property reads': [changed('in range'), 'integer(0,', 'integer(9,'],
  'a rule that a witness calls': [changed('one arrives'), 'count >= 1', 'count >= 0'],
  'more fairness': [
    changed('one is sent'),
    "weak('ping', 'deliver')",
    "holds.strong('ping', 'deliver')",
  ],
  'the role of some': [changed('one is sent'), "some('sender'", "some('receiver'"],
  'the kind of a property': [changed('one is sent'), 'eventually(', 'holds.alwaysEventually('],
  'a temporal operator': [changed('sent stays sent'), 'always(allSent)', 'allSent'],
  'an abstract model': [
    changed('it counts'),
    '({ sent: sent + 1 })',
    '[{ sent: sent + 1 }, { sent: 0 }]',
  ],
  'the history variable': ['changed: the definition of history has changed', 'sum + more', 'sum'],
  'the measure of a bound': [
    'changed: the definition of bounds.most has changed',
    '(count) => count) }',
    '(count) => count * 9) }',
  ],
  'a replaced rule': [
    'changed: the definition of rules has changed',
    'faults:',
    'rules: { isNew: false }, faults:',
  ],
  'the property of a variant': [
    'changed: the definition of variants.twice has changed',
    "violates: 'few arrive'",
    "violates: 'in range'",
  ],
  'a scope that has become deep': [
    'weaker: a new exemption in deepScopes: lossy',
    'faults:',
    "deepScopes: ['lossy'], faults:",
  ],
  'a lower bound': ['weaker: most went from 6 to 5 in 2 scopes', 'atMost(6', 'atMost(5'],
  'a new bound': [
    'weaker: flying went from unlimited to 1 in 2 scopes',
    'bounds: {',
    'bounds: { flying: holds.messagesInFlight(1),',
  ],
  'fewer processes': [
    'weaker: senders went from 2 to 1 in the scope "reliable"',
    'reliable: {}',
    'reliable: { senders: 1 }',
  ],
  'a rule that a scope replaces': [
    'changed: isNew went from its definition to false in the scope "lossy"',
    'loss: 1',
    'loss: 1, isNew: false',
  ],
  'a lower fault budget': [
    'weaker: loss went from 1 to 0 in the scope "lossy"',
    'loss: 1',
    'loss: 0',
  ],
  'a deleted fault': ['weaker: pause went from 1 to 0 in 2 scopes', 'faults: { pause: 1 },', ''],
  'a FIFO network': [
    'weaker: network went from unordered to fifo in 2 scopes',
    'faults:',
    "network: 'fifo', faults:",
  ],
  'a synchronous network': [
    'weaker: synchronous went from false to true in 2 scopes',
    'faults:',
    'synchronous: true, faults:',
  ],
  'merged messages': [
    'changed: equalMessages went from kept to merged',
    'faults:',
    "equalMessages: 'merged', faults:",
  ],
  'a role that no longer pauses': [
    'weaker: a new exemption in pausing: receiver',
    'faults:',
    "pausing: ['sender'], faults:",
  ],
  'an accepted warning': [
    'weaker: a new exemption in accept: action-never-taken',
    'faults:',
    "accept: { 'action-never-taken': 'why not' }, faults:",
  ],
  'a spared rule': [
    'weaker: a new exemption in spare: isEnough',
    'spare: {',
    "spare: { isEnough: 'why not',",
  ],
  'a deleted witness': [
    'removed: the witness "all are sent"',
    "reachable('all are sent', allSent),",
    '',
  ],
  'a deleted property': ['removed: the property "below ten"', '[5, 10]', '[5]'],
  'a deleted scope': ['removed: the scope "lossy"', ', lossy: { loss: 1 }', ''],
  'a deleted variant': ['removed: the variant twice', /variants: .*/, ''],
};

export const HARMLESS: Readonly<Record<string, Edit>> = {
  'no edit': ['', ''],
  'line endings': [/\n/g, '\r\n'],
  'layout and comments': [/ => /g, ' =>\n /* a comment */ '],
  quotes: ["some('sender'", 'some(`sender`'],
  braces: ['if (count < 0) return false;', 'if ((count) < 0) { return false; }'],
  'a function body in braces': ['(sent) => sent === 1', 'function (sent) { return sent === 1; }'],
  types: ['(count) => count < limit', '(count: number): boolean => (count as number) < limit!'],
  'renamed variables': [/\b(isSmall|allSent|LIMITS|limit|range|Range)\b(?!')/g, '$1Renamed'],
  'a renamed part of a pattern': [/\(\{ sender \}\) => sender/g, '({ sender: all }) => all'],
  'a reordered pattern': ['{ receiver, sender }', '{ sender, receiver }'],
  'a moved helper': [
    /(const allSent = .*\n)([\s\S]*)/,
    "import { allSent } from '../models/all-sent.ts';\n$2",
  ],
  'an extracted constant': [/(const observed[\s\S]*?sent > )0/, 'const NONE = 0;\n$1NONE'],
  'another member of a constant': ['unrelated: 7', 'unrelated: 8'],
  'another rule': ['isNew: () => true', 'isNew: () => false'],
  'a handler': ['step(count + 1)', 'step(1 + count)'],
  'a reworded reason': [/too many|it is never called/g, 'other words'],
  'reordered fairness': ["weak('ping', 'deliver')", "[weak('deliver'), weak('ping')]"],
  'a new property': ['[5, 10].map(below),', "invariant('new', () => true), [10, 5].map(below),"],
  'a renamed property': ['one arrives', 'something arrives'],
  'a new scope': ['scopes: {', 'scopes: { slack: { slack: 1 },'],
  'a renamed scope': ['lossy:', 'unreliable:'],
  'higher bounds and budgets': [/(atMost\(|pause: |loss: )/g, '$11'],
};
