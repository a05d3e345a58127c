/** Writes a random model and its questions with the API of Holds. */

import {
  alwaysEventually,
  atRandom,
  eventually,
  eventuallyAlways,
  leadsTo,
  type ProcessId,
  processes,
  type Rising,
  randomTicks,
  rising,
  type Spec,
  spec,
  strong,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import type { Subject } from '../../../../checker/language/model/subject.ts';
import { type Cause, codeOf, type Model, type Question, type Rule } from './random-model.ts';

type Term = Rising<'term'>;
type Token = { readonly kind: 'token'; readonly id: number; readonly term: Term };
type Node = { readonly phase: number; readonly term: Term; readonly old: Term };
type View = { readonly node: { get(id: ProcessId): Node | undefined } };

const Term = rising('term');
const { role, protocol, step, send, start } = vocabulary<Token, 'node', 'alarm'>();
const IDS: readonly ProcessId[] = processes('node', 2);

function applies({ guard }: Rule, registers: readonly Term[]): boolean {
  if (guard === undefined) return true;
  const [left, right] = [registers[guard.left]!.plus(guard.plus), registers[guard.right]!];
  return { '<': left < right, '>=': left >= right, '===': left === right }[guard.test];
}

function handle({ nodes }: Model, cause: Cause, me: Node, self: ProcessId, token?: Token) {
  const index = IDS.indexOf(self);
  const before = [me.term, me.old, token?.term ?? me.term];
  const rule = nodes[index]![cause][me.phase]!.find((one) => applies(one, before));
  if (rule === undefined) return false;
  const steps = rule.effects.map(({ phase, raise, save, send: sent, maxTicks }) => {
    const term = Term.max(me.term, before[raise.from]!.plus(raise.plus));
    const after = before.with(0, term);
    return step(
      { phase, term, old: after[save]! },
      sent !== undefined &&
        send(IDS[sent.to]!, { kind: 'token', id: token?.id ?? index, term: after[sent.term]! }),
      maxTicks > 0 && start('alarm', maxTicks === 1 ? 1 : randomTicks(1, maxTicks)),
    );
  });
  return rule.isDrawn ? atRandom(steps) : steps;
}

const lookUp =
  (table: readonly boolean[]) =>
  ({ node }: View) =>
    table[codeOf(IDS.map((id) => node.get(id)!.phase))]!;

const optionsOf = ({ fairness, isAlmostSure }: Question) => ({
  fairness: Object.entries(fairness).flatMap(([cause, strength]) =>
    strength ? { weak, strong }[strength](cause) : [],
  ),
  ...(isAlmostSure && { probability: 1 as const }),
});

/** @param predicateOf turns a truth table into a predicate */
export function propertyOf<S extends Subject>(
  question: Question,
  index: number,
  predicateOf: (table: readonly boolean[]) => (view: S['view']) => boolean,
) {
  const { kind, trigger, goal } = question;
  const [name, options] = [`${kind} ${index}`, optionsOf(question)];
  return kind === 'leadsTo'
    ? leadsTo<S>(name, predicateOf(trigger), predicateOf(goal), options)
    : { eventually, alwaysEventually, eventuallyAlways }[kind]<S>(name, predicateOf(goal), options);
}

export function specOf(model: Model, questions: readonly Question[]): Spec {
  const node = role<Node>({
    initial: ({ self }) =>
      step(
        { phase: 0, term: Term.first, old: Term.first },
        start('alarm', 1),
        self === IDS[0] && send(IDS[1]!, { kind: 'token', id: 0, term: Term.first }),
      ),
    durable: 'everything',
    recover: (me) => step(me, start('alarm', 1)),
    actions: { work: (me, { self }) => handle(model, 'work', me, self) },
    timers: { alarm: (me, { self }) => handle(model, 'timer alarm', me, self) },
    on: { token: (me, token, { self }) => handle(model, 'deliver', me, self, token) },
  });
  return spec(
    protocol({ name: 'random', roles: () => ({ node: { count: IDS.length, role: node } }) }),
    {
      about: 'a random protocol with old terms',
      synchronous: model.synchronous,
      faults: model.faults,
      rising: { term: model.spread },
      properties: questions.map((question, index) => propertyOf(question, index, lookUp)),
    },
  );
}
