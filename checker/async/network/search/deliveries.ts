/** The steps in which segments arrive. */

import type { EnabledStep } from '../../reexecution/enabled-step.ts';
import type { End, Segment } from '../sockets/tcp.ts';
import type { Alarm } from './clock.ts';
import { type Context, preceded } from './context.ts';
import type { Framing } from './framing.ts';

/** Delivery takes no time for this many hops in a row. Each further one takes `LATENCY`, so that an endless exchange lets timers fire. */
const FREE_HOPS = 50;
const LATENCY = 10;

export class Deliveries {
  /** Undefined until it first makes a difference. It then applies to the rest of the execution. */
  framing: Framing | undefined = 'apart';
  /** Is told when a node has got a connection. */
  onConnect: (end: End) => void = () => {};
  readonly #context: Context;
  readonly #isRepetition: () => boolean;
  #hops = 0;
  /** The segments from this one on belong to the next hop, which begins no earlier than `#hopDue`. */
  #nextHop = 0;
  #hopDue = 0;

  /** @param isRepetition whether the present traffic is a heartbeat, for which the framing offers no choice */
  constructor(context: Context, isRepetition: () => boolean) {
    this.#context = context;
    this.#isRepetition = isRepetition;
  }

  /** The ends to which something is on its way, by the age of their oldest segments. */
  get links(): readonly End[] {
    const links: End[] = [];
    for (const end of this.#context.network.dialled) {
      if (end.inbox.length > 0) links.push(end);
      if (end.peer.inbox.length > 0) links.push(end.peer);
    }
    return links.sort((a, b) => orderOf(a) - orderOf(b));
  }

  /** If the oldest segment must wait for its hop, the event that begins it. @param end undefined if nothing can arrive */
  latencyOf(end: End | undefined): Alarm | undefined {
    if (end === undefined) this.#hops = 0;
    if (end === undefined || orderOf(end) < this.#nextHop) return undefined;
    const { network, clock } = this.#context;
    const begin = () => {
      this.#nextHop = network.sent;
      this.#hopDue = network.time + LATENCY;
    };
    if (this.#hops < FREE_HOPS) {
      this.#hops++;
      return void begin();
    }
    const due = this.#hopDue;
    const take = () => {
      clock.advanceTo(due);
      this.#context.journal.noteTimer(undefined, `${LATENCY} ms pass`, {
        origin: origin(),
        owner: 'Node.js',
      });
      begin();
    };
    const origin = () => 'latency';
    return {
      due,
      origin,
      step: { actor: undefined, kind: 'choice', tag: 'wait', label: '', take },
    };
  }

  /** The step in which the oldest segment of a link arrives, or one for each way to read several writes. */
  stepsAt(end: End): readonly EnabledStep[] {
    const step = (framing: Framing) =>
      this.#context.step(end.node, tagOf(framing === 'apart' ? 'read' : framing, end), () =>
        this.#deliver(end, framing),
      );
    const { framing } = this;
    const isRepetition = this.#isRepetition();
    if (framing === 'split' && !isRepetition) return [step(framing)];
    if (framing === 'split' || writesIn(end) < 2) return [step('apart')];
    if (framing !== undefined || isRepetition) return [step(framing ?? 'apart')];
    return (['apart', 'merged', 'shifted'] as const).map((chosen) =>
      preceded(step(chosen), () => {
        this.framing = chosen;
      }),
    );
  }

  /** A reset may discard what its sender had not transmitted yet. */
  resetFirst(end: End): readonly EnabledStep[] {
    const index = end.inbox.findIndex(({ kind }) => kind === 'reset');
    if (index < 1 || end.isCut || !end.isEstablished) return [];
    const take = () => {
      const lost = end.inbox.splice(0, index);
      this.#deliver(end, 'apart');
      this.#context.journal.noteLoss(lost);
    };
    return [this.#context.step(end.node, tagOf('reset', end), take)];
  }

  #deliver(end: End, framing: Framing): void {
    const { network, journal, loop, secretCuts } = this.#context;
    const isMerging = framing === 'merged' || framing === 'shifted';
    const segments = end.inbox.splice(0, isMerging ? writesIn(end) : 1);
    const [{ kind }] = segments as [Segment];
    const task = this.#context.taskAt(end.node);
    journal.noteArrival(end, segments, framing);
    if (!task.isDown) task.host.beginCallback(true);
    if (kind === 'connect') loop.begin(() => task.run(() => network.accept(end, task)));
    else if (kind === 'data') end.receive(secretCuts.readsOf(end, segments.map(bytesOf), framing));
    else end.signal(kind);
    if (kind === 'accepted') this.onConnect(end);
  }
}

const bytesOf = ({ bytes }: Segment): Buffer => bytes;

const orderOf = ({ inbox }: End): number => inbox[0]?.order ?? Infinity;

/** The number of writes at the front of a link. */
function writesIn({ inbox }: End): number {
  const other = inbox.findIndex(({ kind }) => kind !== 'data');
  return other < 0 ? inbox.length : other;
}

export const tagOf = (action: string, end: End): string => `${action}:${end.connection}`;
