/**
 * The faults of a network. A fault is one step that spends its budget, followed by free choices of what it loses and who learns of it.
 * The mildest choice comes first, so a counterexample has a silent break only if it needs one.
 */

import type { EnabledStep } from '../../reexecution/enabled-step.ts';
import type { Task } from '../../reexecution/task.ts';
import type { End } from '../sockets/tcp.ts';
import { type Context, preceded } from './context.ts';
import { tagOf } from './deliveries.ts';

/** How a crashed node's connections end: as when a process exits, with resets, or not at all, as when a machine fails. */
type CrashMode = 'exit' | 'reset' | 'silent';

export class Faults {
  /** The choices that the last fault has left open. Each is a list of alternatives. */
  readonly #questions: (readonly EnabledStep[])[] = [];
  /** The nodes that have crashed or lost a connection, and have not got a new one since. */
  readonly outages = new Set<string>();
  hasStruck = false;
  /** The traffic that each connection had carried when it could last break with nothing in flight. */
  readonly #offeredAt = new Map<End, number>();
  readonly #context: Context;
  readonly #asHarsh: (step: EnabledStep) => readonly EnabledStep[];

  /** @param asHarsh returns a choice that is silent or ends inside a write, if the execution can afford it */
  constructor(context: Context, asHarsh: (step: EnabledStep) => readonly EnabledStep[]) {
    this.#context = context;
    this.#asHarsh = asHarsh;
  }

  /** The alternatives of the next choice that is open. */
  nextQuestion(): readonly EnabledStep[] | undefined {
    return this.#questions[0];
  }

  #ask(answers: readonly EnabledStep[]): void {
    this.#questions.push(answers.map((step) => preceded(step, () => this.#questions.shift())));
  }

  /** @param ends one end of each connection that may break now */
  breaks(ends: readonly End[]): readonly EnabledStep[] {
    if (!this.#context.execution.hasBudget('disconnect')) return [];
    return ends.filter(isBreakable).map((end) => {
      // A break of which nobody is told is the same at all times between two segments.
      const isNew = end.inbox.length > 0 || this.#offeredAt.get(end) !== end.traffic;
      if (end.inbox.length === 0) this.#offeredAt.set(end, end.traffic);
      const take = () => this.#askBreak(end, isNew);
      const step = this.#context.step(end.node, tagOf('disconnect', end), take);
      return { ...step, kind: 'fault', budget: 'disconnect' };
    });
  }

  crashes(tasks: readonly Task[]): readonly EnabledStep[] {
    const { execution, journal } = this.#context;
    if (!execution.hasBudget('crash')) return [];
    return tasks
      .filter(({ isDown }) => !isDown)
      .map((task) => {
        const take = () => {
          journal.noteFault({ kind: 'crash', process: task.name });
          return execution.crash(task);
        };
        return { ...this.#context.step(task.name, 'crash', take), kind: 'fault', budget: 'crash' };
      });
  }

  /** A process that dies of an error exits in the ordinary way. */
  noteCrash(task: Task): void {
    const { network, search } = this.#context;
    const ends = network.ends.filter(
      (end) => end.node === task.name && (end.isEstablished || network.dialled.includes(end)),
    );
    if (task.failures.get('')?.kind === 'uncaught') return void this.#stop(ends, 'exit');
    this.#strike([task.name]);
    const step = (mode: CrashMode) =>
      this.#context.step(task.name, mode, () => this.#stop(ends, mode));
    const noticeable = ends.filter(isNoticeable);
    const mayBeSilent =
      search.settings.silentBreaks && noticeable.some(({ peer }) => isPassive(peer));
    this.#ask([
      step('exit'),
      ...(noticeable.length > 0 ? [step('reset')] : []),
      ...(mayBeSilent ? this.#asHarsh(step('silent')) : []),
    ]);
  }

  #strike(nodes: readonly string[]): void {
    this.hasStruck = true;
    for (const node of nodes) this.outages.add(node);
  }

  #askBreak(end: End, isNew: boolean): void {
    const { peer, node } = end;
    const step = (tag: string, silent: readonly End[], isTorn = false) =>
      this.#context.step(node, tag, () => this.#break(end, silent, isTorn));
    const mayMiss = this.#context.search.settings.silentBreaks ? [end, peer].filter(isPassive) : [];
    const groups = [
      ...mayMiss.map((one) => [one]),
      ...(mayMiss.length > 1 && isNew ? [mayMiss] : []),
    ];
    this.#strike([node, peer.node]);
    this.#ask([
      step('reset', []),
      ...(canTear(end) ? this.#asHarsh(step('torn', [], true)) : []),
      ...groups.flatMap((group) =>
        this.#asHarsh(step(`silent:${group.map((one) => one.node).join('+')}`, group)),
      ),
    ]);
  }

  #break(end: End, silent: readonly End[], isTorn: boolean): void {
    const { journal } = this.#context;
    journal.noteFault({ kind: 'disconnect', between: [end.node, end.peer.node].sort() });
    this.#lose(end, isTorn);
    this.#lose(end.peer);
    for (const one of [end, end.peer]) {
      one.isCut = true;
      if (silent.includes(one)) journal.noteSilence(one.node);
      else one.expectReset();
    }
  }

  /** Loses what is on its way to an end. @param isTorn whether half of the first write still arrives */
  #lose(end: End, isTorn = false): void {
    const { journal, secretCuts } = this.#context;
    const [first] = end.inbox;
    // The end has never existed.
    if (first?.kind === 'connect') end.isClosed = true;
    if (!isTorn || first === undefined) return void journal.noteLoss(end.inbox.splice(0));
    end.inbox.shift();
    const part = { ...first, bytes: secretCuts.halfOf(end, first.bytes) };
    journal.noteLoss(end.inbox.splice(0, Infinity, part));
    journal.noteTear(first, part);
  }

  /** Each connection has its own fate, so a reply may arrive although an earlier write to another node is lost. */
  #stop(ends: readonly End[], mode: CrashMode): void {
    const affected = mode === 'exit' ? [] : ends.filter(isNoticeable);
    for (const end of ends) if (!affected.includes(end)) end.close();
    const torn = affected.find(({ peer }) => canTear(peer));
    for (const end of affected) {
      const { peer } = end;
      const step = (fate: 'keeps' | 'loses' | 'tears') =>
        this.#context.step(end.node, tagOf(fate, end), () => {
          if (fate !== 'keeps') this.#lose(peer, fate === 'tears');
          this.#sever(end, mode);
        });
      if (!peer.inbox.some(({ kind }) => kind === 'data' || kind === 'end')) this.#sever(end, mode);
      else
        this.#ask([
          step('loses'),
          step('keeps'),
          ...(end === torn && mode === 'reset' ? this.#asHarsh(step('tears')) : []),
        ]);
    }
  }

  #sever(end: End, mode: CrashMode): void {
    const { peer } = end;
    const isSilent = mode === 'silent' && isPassive(peer);
    end.isCut = peer.isCut = true;
    end.abandon();
    if (isSilent) this.#context.journal.noteSilence(peer.node);
    else peer.expectReset();
  }
}

/** A break while the connection is being accepted equals one just after that. */
const isBreakable = (end: End): boolean =>
  !end.isCut &&
  end.node !== end.peer.node &&
  [end, end.peer].every(({ inbox }) => inbox[0]?.kind !== 'accepted') &&
  [end, end.peer].some((one) => one.isAlive && (one.peer.isAlive || one.inbox.length > 0));

/** Whether the fate of a crashed node's end makes a difference to another node. */
const isNoticeable = (end: End): boolean =>
  !end.isCut && end.peer.isAlive && end.peer.isEstablished && end.peer.node !== end.node;

/** An end with something in flight sends it again, and so learns of a break. Only any other can miss it. */
const isPassive = (end: End): boolean =>
  end.isAlive && end.isEstablished && end.peer.inbox.length === 0 && end.unsentBytes === 0;

const canTear = ({ inbox: [first] }: End): boolean =>
  first?.kind === 'data' && first.bytes.length > 1;
