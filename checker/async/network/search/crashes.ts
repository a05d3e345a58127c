/**
 * A node crashes or exits. For a crash, one step spends the budget, and questions follow: how its connections end, and what each of them
 * loses.
 */

import type { Task } from '../../reexecution/task.ts';
import type { ProcessExit } from '../../runtime/runtime.ts';
import type { End } from '../sockets/tcp.ts';
import { canTear, isPassive, lose } from './breaks.ts';
import type { Context } from './context.ts';
import { type Step, tagOf, withCost } from './step.ts';

/**
 * How a crashed node's connections end: as when a process exits, with resets, or not at all, as when a machine fails. After `silent`, that
 * reboots at once, and answers with resets. After `off`, it answers nothing until the node restarts.
 */
type CrashMode = 'exit' | 'reset' | 'silent' | 'off';

export function crashStep(context: Context, task: Task): Step {
  const take = () => {
    context.journal.noteFault({ kind: 'crash', process: task.name });
    return context.execution.crash(task);
  };
  return { ...context.step(task.name, 'crash', take), budget: 'crash' };
}

/** A node calls `process.exit`. Its connections end at once, because its `catch` and `finally` blocks still run. */
export function noteExit(context: Context, task: Task, exit: ProcessExit): void {
  const { execution, search, phase } = context;
  if (task.isDown) return;
  execution.fakeSteps.noteCrash(task);
  task.exit(exit, exit.status !== 0 && !isDisturbed(context));
  stop(context, endsOf(context, task), 'exit');
  context.outages.add(task.name);
  // The others get their time to react, but an exit is no fault and so extends no deadline.
  if (phase !== 'recovery' && search.settings.deadline === undefined) context.disturb();
}

/** The ledger has no entry for a restart, and learns of an extreme random number only after its step. */
const isDisturbed = ({ ledger, execution }: Context): boolean =>
  (['fault', 'deviation', 'draw'] as const).some((cost) => ledger.has(cost)) ||
  execution.environment.draws.hasExtreme ||
  execution.incarnations.length > execution.tasks.length;

const endsOf = ({ network }: Context, { name }: Task): readonly End[] =>
  network.ends.filter(
    (end) => end.node === name && (end.isEstablished || network.dialled.includes(end)),
  );

/** Call it whenever a node has gone down. One that dies of an error exits in the ordinary way. */
export function noteCrash(context: Context, task: Task): void {
  const { network, search } = context;
  if (task.hasExited) return;
  const ends = endsOf(context, task);
  if (task.failures.get('')?.kind === 'uncaught') return void stop(context, ends, 'exit');
  const step = (mode: CrashMode) =>
    context.step(task.name, mode, () => {
      if (mode === 'off') switchOff(context, task.name, ends);
      stop(context, ends, mode);
    });
  const noticeable = ends.filter(isNoticeable);
  const ofMachine = [
    ...(noticeable.some(({ peer }) => isPassive(peer)) ? [step('silent')] : []),
    ...(ends.length > 0 || network.hasListened(task.name) ? [step('off')] : []),
  ];
  context.outages.add(task.name);
  context.ask([
    { ...step('exit'), isDefault: true },
    ...(noticeable.length > 0 ? [step('reset')] : []),
    ...withCost('harsh', search.settings.silentBreaks ? ofMachine : []),
  ]);
}

function switchOff({ network, journal }: Context, node: string, ends: readonly End[]): void {
  network.reachability.switchOff(node);
  journal.noteMachineOff();
  for (const end of ends) if (!isNoticeable(end)) end.isCut = end.peer.isCut = true;
}

/** Each connection has its own fate, so a reply may arrive although an earlier write to another node is lost. */
function stop(context: Context, ends: readonly End[], mode: CrashMode): void {
  const affected = mode === 'exit' ? [] : ends.filter(isNoticeable);
  for (const end of ends) if (!affected.includes(end)) end.close();
  const torn = mode === 'reset' && affected.find(({ peer }) => canTear(peer));
  for (const end of affected) {
    const step = (fate: 'keeps' | 'loses' | 'tears') =>
      context.step(end.node, tagOf(fate, end), () => {
        if (fate !== 'keeps') lose(context, end.peer, fate === 'tears');
        sever(context, end, mode);
      });
    const harsh = withCost('harsh', end === torn ? [step('tears')] : []);
    const hasSent = end.peer.inbox.some(({ kind }) => kind === 'data' || kind === 'end');
    if (hasSent) context.ask([step('loses'), step('keeps'), ...harsh]);
    else sever(context, end, mode);
  }
}

function sever({ journal }: Context, end: End, mode: CrashMode): void {
  const { peer } = end;
  const isSilent = mode === 'off' || (mode === 'silent' && isPassive(peer));
  end.isCut = peer.isCut = true;
  end.abandon();
  if (!isSilent) peer.expectReset();
  else if (mode === 'silent') journal.noteSilence(peer.node);
}

/** Whether the fate of a crashed node's end makes a difference to another node. */
const isNoticeable = (end: End): boolean =>
  !end.isCut && end.peer.isAlive && end.peer.isEstablished && end.peer.node !== end.node;
