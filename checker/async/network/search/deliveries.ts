/** The steps in which segments arrive, and those that choose how writes are cut into reads. */

import type { End, Segment } from '../sockets/tcp.ts';
import type { Context } from './context.ts';
import type { Framing } from './framing.ts';
import { type Step, tagOf } from './step.ts';

export class Deliveries {
  /** Undefined until it first makes a difference. It then applies to the rest of the execution. */
  framing: Framing | undefined;
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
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

  /** The step that only sets the framing. */
  frame(framing: Framing): Step {
    const take = () => {
      this.framing = framing;
    };
    return { tag: `writes:${framing}`, take };
  }

  /** The step in which the oldest segment of a link arrives, or one for each way to read several writes. */
  stepsAt(end: End): readonly Step[] {
    if (this.#context.taskAt(end.node).isPaused) return [this.#handshake(end)];
    const step = (framing: Framing, isKept = false) =>
      this.#context.step(end.node, tagOf(framing === 'apart' ? 'read' : framing, end), () => {
        if (isKept) this.framing = framing;
        this.#deliver(end, framing);
      });
    const { framing } = this;
    // A heartbeat offers no choice, and splitting each one would be slow.
    const isRepetition = this.#context.phase === 'recovery' || !this.#context.rounds.isNew;
    if (framing === 'split') return [step(isRepetition ? 'apart' : framing)];
    if (writesIn(end) < 2) return [step('apart')];
    if (framing !== undefined || isRepetition) return [step(framing ?? 'apart')];
    return [step('apart', true), step('merged', true), step('shifted', true)];
  }

  /** A reset may discard what its sender had not transmitted yet. */
  earlyResets(end: End): readonly Step[] {
    const index = end.inbox.findIndex(({ kind }) => kind === 'reset');
    if (index < 1 || end.isCut || !end.isEstablished) return [];
    const take = () => {
      const lost = end.inbox.splice(0, index);
      this.#deliver(end, 'apart');
      this.#context.journal.noteLoss(lost);
    };
    return [this.#context.step(end.node, tagOf('reset', end), take)];
  }

  /** The attempt to connect stays in front of its link, until the node runs again and accepts it. */
  #handshake(end: End): Step {
    const { network, journal } = this.#context;
    return this.#context.step(end.node, tagOf('handshake', end), () => {
      journal.noteArrival(end, end.inbox.slice(0, 1), 'apart');
      network.shakeHands(end, this.#context.taskAt(end.node));
    });
  }

  #deliver(end: End, framing: Framing): void {
    const { network, journal, loop, secretCuts, search, outages } = this.#context;
    const isMerging = framing === 'merged' || framing === 'shifted';
    const segments = end.inbox.splice(0, isMerging ? writesIn(end) : 1);
    const [{ kind }] = segments as [Segment];
    const task = this.#context.taskAt(end.node);
    journal.noteArrival(end, segments, framing);
    if (!task.isDown) task.host.beginCallback(true);
    if (kind === 'connect') loop.begin(() => task.run(() => network.accept(end, task)));
    else if (kind === 'data') end.receive(secretCuts.readsOf(end, segments.map(bytesOf), framing));
    else end.signal(kind);
    if (kind !== 'accepted') return;
    search.hasConnected = true;
    for (const { node } of [end, end.peer]) outages.delete(node);
  }
}

const bytesOf = ({ bytes }: Segment): Buffer => bytes;

const orderOf = ({ inbox }: End): number => inbox[0]?.order ?? Infinity;

/** The number of writes at the front of a link. */
function writesIn({ inbox }: End): number {
  const other = inbox.findIndex(({ kind }) => kind !== 'data');
  return other < 0 ? inbox.length : other;
}
