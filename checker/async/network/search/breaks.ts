/**
 * A connection breaks. One step spends the budget, and a question follows: what is lost, and who learns of it. The mildest answer comes
 * first, so a counterexample has a silent break only if it needs one.
 */

import type { End } from '../sockets/tcp.ts';
import type { Context } from './context.ts';
import { type Step, tagOf, withCost } from './step.ts';

/** @param isNew false if it could already break since its last segment. A break of which nobody is told would then be the same again. */
export function breakStep(context: Context, end: End, isNew: boolean): Step {
  const take = () => {
    const { peer, node } = end;
    const step = (tag: string, silent: readonly End[], isTorn = false) =>
      context.step(node, tag, () => cut(context, end, silent, isTorn));
    const mayMiss = context.search.settings.silentBreaks ? [end, peer].filter(isPassive) : [];
    const groups = mayMiss.map((one) => [one]);
    if (mayMiss.length > 1 && isNew) groups.push(mayMiss);
    const harsh = [
      ...(canTear(end) ? [step('torn', [], true)] : []),
      ...groups.map((group) => step(`silent:${group.map((one) => one.node).join('+')}`, group)),
    ];
    context.outages.add(node).add(peer.node);
    context.ask([step('reset', []), ...withCost('harsh', harsh)]);
  };
  return { ...context.step(end.node, tagOf('disconnect', end), take), budget: 'disconnect' };
}

function cut(context: Context, end: End, silent: readonly End[], isTorn: boolean): void {
  const { journal } = context;
  journal.noteFault({ kind: 'disconnect', between: [end.node, end.peer.node].sort() });
  lose(context, end, isTorn);
  lose(context, end.peer, false);
  for (const one of [end, end.peer]) {
    one.isCut = true;
    if (silent.includes(one)) journal.noteSilence(one.node);
    else one.expectReset();
  }
}

/** Loses what is on its way to an end. @param isTorn whether half of the first write still arrives */
export function lose({ journal, secretCuts }: Context, end: End, isTorn: boolean): void {
  const [first] = end.inbox;
  // The end has never existed.
  if (first?.kind === 'connect') end.isClosed = true;
  if (!isTorn || first === undefined) return void journal.noteLoss(end.inbox.splice(0));
  end.inbox.shift();
  const part = { ...first, bytes: secretCuts.halfOf(end, first.bytes) };
  journal.noteLoss(end.inbox.splice(0, Infinity, part));
  journal.noteTear(first, part);
}

/** A break while the connection is being accepted equals one just after that. */
export const isBreakable = (end: End): boolean =>
  !end.isCut &&
  end.node !== end.peer.node &&
  [end, end.peer].every(({ inbox }) => inbox[0]?.kind !== 'accepted') &&
  [end, end.peer].some((one) => one.isAlive && (one.peer.isAlive || one.inbox.length > 0));

/** An end with something in flight sends it again, and so learns of a break. Only any other can miss it. */
export const isPassive = (end: End): boolean =>
  end.isAlive && end.isEstablished && end.peer.inbox.length === 0 && end.unsentBytes === 0;

export const canTear = ({ inbox: [first] }: End): boolean =>
  first?.kind === 'data' && first.bytes.length > 1;
