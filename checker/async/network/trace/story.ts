/** Turns the log of an execution into the steps of a protocol, which reports and diagrams show with lanes and arrows. */

import { mapValues } from '../../../language/collections.ts';
import { joinNames } from '../../../language/values/format.ts';
import { redactProse, redactServerData } from '../../../language/values/secrets.ts';
import { count } from '../../../output/text/numbers.ts';
import type { StateJson, Transition } from '../../../search/semantics/transition.ts';
import type { Execution } from '../../reexecution/execution.ts';
import type { Story } from '../../reexecution/network-hooks.ts';
import { messageOf } from '../../tasks/status.ts';
import { stepsText } from './citations.ts';
import { messageKey } from './cycles.ts';
import { fold } from './folding.ts';
import type { Journal, Line, Message } from './journal.ts';
import { placeOf } from './place.ts';
import { shortenerFor } from './shortening.ts';
import { UPGRADED } from './wire-text.ts';

type Step = Story['path']['steps'][number] & Story['messages'][number];

export function storyOf(journal: Journal, { tasks }: Execution, first: StateJson): Story {
  const processes = tasks.map(({ name }) => name);
  const { initial: start, lines, heartbeats } = fold(journal, processes, first);
  const initial = withoutSecrets(start);
  const writes = lines.flatMap(({ sent }) => sent.filter(isArrow));
  const writer = new StoryWriter(
    initial,
    shortenerFor(
      writes.map(({ text }) => text),
      processes,
    ),
  );
  for (const line of lines)
    writer.add({ ...line, text: redactProse(line.text), state: withoutSecrets(line.state) });
  const { steps, remedy, stepAt } = writer;
  const causes = tasks.flatMap(({ failures }) =>
    [...failures.values()].flatMap(({ error }) => {
      const { cause } = Object(error);
      const place = placeOf(error);
      return [
        ...(cause ? [`The cause of "${messageOf(error)}" is: ${messageOf(cause)}`] : []),
        ...(place?.isInPackage ? [`"${messageOf(error)}" comes from ${place.text}.`] : []),
      ];
    }),
  );
  const omitted = `${heartbeats} ${heartbeats === 1 ? 'round' : 'rounds'} of heartbeats or other timers without effect ${heartbeats === 1 ? 'is' : 'are'} not shown`;
  const notes = [...journal.notes, ...new Set(causes)];
  return {
    processes,
    path: { initial, steps: steps.map(({ transition, state }) => ({ transition, state })) },
    messages: steps.map(({ transition: _, state: __, ...messages }) => messages),
    pending: heartbeats > 0 ? [{ task: '', text: omitted }] : [],
    explain: (reason) => [journal.citations.reword(reason, stepAt), ...notes].join('\n'),
    remedy,
  };
}

/** The names of the nodes stay, even if one resembles a piece of a secret. */
const withoutSecrets = (state: StateJson): StateJson =>
  mapValues(state, (value) => redactServerData(value));

class StoryWriter {
  readonly steps: Step[] = [];
  /** For the first fault of which a node is not told. */
  remedy: string | undefined;
  /** The number of the step that has sent each write. For one from an omitted cycle, its `messageKey` gives that of an equal write. */
  readonly #sentAt = new Map<Message | string, number>();
  readonly #numbers = new Map<number, number>();
  readonly #shorten: (text: string) => string;
  #state: StateJson;

  constructor(initial: StateJson, shorten: (text: string) => string) {
    this.#state = initial;
    this.#shorten = shorten;
  }

  add(line: Line): void {
    const { lane, received = [], transition, silent, time } = line;
    const writes = received.filter(isArrow);
    for (const message of writes.slice(0, -1))
      this.#push({ ...this.#arrival(message), mark: MERGED, state: this.#state, sent: [], time });
    const last = writes.at(-1);
    const sent = line.sent.filter((message) => isArrow(message) && !message.isUnwanted);
    const number = this.steps.length + 1;
    this.#numbers.set(line.index, number);
    for (const message of sent) this.#sentAt.set(message, number).set(messageKey(message), number);
    const lost = [...line.lost, ...sent.filter(({ isUndeliverable }) => isUndeliverable)];
    const steps = line.cycle && stepsText([this.stepAt(line.cycle.first), number]);
    const remark = remarkOn(
      line,
      line.cycle && `${count(line.cycle.times)} repetitions of ${steps} are not shown`,
    );
    this.#push({
      ...(last ? this.#arrival(last) : { transition: transition ?? action(lane, textOf(line)) }),
      ...(remark && { mark: remark }),
      state: line.state,
      time,
      sent: sent.map(this.#envelopeOf),
      ...(lost.length > 0 && { lost: lost.flatMap((message) => this.#loss(message)) }),
    });
    if (silent.length > 0 || line.isMachineOff)
      this.remedy ??= silenceRemedy(this.steps.length, line);
  }

  /** The number of the step for a line of the log; 0 if it has none. */
  stepAt = (line: number): number => this.#numbers.get(line) ?? 0;

  #envelopeOf = ({ to, text }: Message) => ({ to, message: { kind: this.#shorten(text) } });

  #senderOf = (message: Message) =>
    this.#sentAt.get(message) ?? this.#sentAt.get(messageKey(message));

  #push(step: Step): void {
    this.steps.push(step);
    this.#state = step.state;
  }

  #arrival(message: Message): Pick<Step, 'transition' | 'sentAt'> {
    const { from, to: process } = message;
    return {
      transition: { kind: 'deliver', process, from, message: this.#envelopeOf(message).message },
      sentAt: this.#senderOf(message) ?? 0,
    };
  }

  #loss(message: Message): NonNullable<Step['lost']> {
    const { from, isUndeliverable } = message;
    const sentAt = this.#senderOf(message);
    if (sentAt === undefined) return [];
    return [
      { ...this.#envelopeOf(message), from, sentAt, ...(isUndeliverable && { isUndeliverable }) },
    ];
  }
}

const MERGED = 'in one read with the next message';

const isArrow = ({ kind, text }: Message): boolean => kind === 'data' && text !== UPGRADED;

const action = (lane: string | undefined, text: string): Transition =>
  lane === undefined
    ? { kind: 'action', action: 'clock', words: text }
    : { kind: 'act', process: lane, action: text };

const EVENTS: Readonly<Record<Message['kind'], (peer: string) => string>> = {
  connect: (peer) => `accepts a connection from ${peer}`,
  accepted: (peer) => `is connected to ${peer}`,
  refused: (peer) => `gets ECONNREFUSED from ${peer}`,
  data: (peer) => `has an open WebSocket to ${peer}`,
  end: (peer) => `sees ${peer} end the connection`,
  reset: (peer) => `finds its connection to ${peer} reset`,
};

/** The log appends the end of a request, or an uncaught error, to the text of a line. */
function textOf(line: Line): string {
  const [event] = line.received ?? [];
  const text = event ? EVENTS[event.kind](event.from) + line.text : line.text;
  const peers = [...new Set(line.closed)];
  const closing = peers.length > 0 ? [`closes its connection to ${joinNames(peers)}`] : [];
  return [text, ...closing, ...diallingIn(line)].join(', ');
}

function diallingIn({ sent }: Line): readonly string[] {
  const peers = new Set(sent.flatMap(({ kind, to }) => (kind === 'connect' ? to : [])));
  return peers.size > 0 ? [`dials ${joinNames([...peers])}`] : [];
}

function remarkOn(line: Line, repetitions: string | undefined): string {
  const { received = [], framing, silent, remark, text, transition } = line;
  const last = received.findLast(isArrow);
  const isTextShown = last === undefined && transition === undefined;
  return [
    last?.part,
    last && framing === 'split' && 'one byte at a time',
    last && framing === 'shifted' && 'in two reads',
    remark,
    line.isMachineOff && 'its machine answers nothing',
    silent.length > 0 && `${joinNames(silent)} ${silent.length > 1 ? 'are' : 'is'} not told`,
    ...(isTextShown ? [] : diallingIn(line)),
    !isTextShown && text.replace(/^(restarts)?(, )?/, ''),
    repetitions,
  ]
    .filter(Boolean)
    .join(', ');
}

const silenceRemedy = (step: number, { isMachineOff }: Line): string =>
  `${
    isMachineOff
      ? `This needs the dead machine of step ${step}, which only a timeout reveals. If you assume that every crash and break is reported`
      : `This needs the silent break of step ${step}, which only a write or a keep-alive reveals. If you assume that every break is reported`
  }, write this in inEveryOrder:\n  network: { silentBreaks: false },`;
