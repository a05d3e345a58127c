/**
 * The main loop of trace validation: routes each log line to its process, orders the processes by the messages between them, and collects
 * the lines that the model cannot produce.
 */

import { ModelError, wrapFailure } from '../../language/errors.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import { unknownName } from '../../language/suggestions.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { isStep, type Mismatch } from './comparison.ts';
import type { Sent } from './flights.ts';
import { type Background, Follower, type Instead } from './follower.ts';
import type { LogMapping, Shown } from './mapping.ts';
import { type LogStep, nameOfStep, ProcessSteps } from './process-steps.ts';
import { Projection } from './projection.ts';
import { hintOn, readingsIn } from './readings.ts';
import { type Finding, Score, type Tally } from './score.ts';

/** A line that matches no step of the model. */
export interface Difference extends Instead, Background {
  readonly line: number;
  /** The line as it was read. */
  readonly text: unknown;
  readonly at: number;
  readonly part: Mismatch['part'];
}

/** The result of validating a log against the model. */
export interface Explanation {
  readonly lines: number;
  readonly explained: number;
  readonly skipped: number;
  /** The number of lines that were not compared, because the state of their process was unknown after a difference. */
  readonly left: number;
  /** The first mismatching line of each process. Those that may only be consequences of others come last. */
  readonly differences: readonly Difference[];
  /** How often each kind of step matches. */
  readonly tallies: readonly Tally[];
  /** All differences, including later ones, grouped by what differs. */
  readonly findings: readonly Finding<Difference>[];
  /** How many messages were sent and never received. */
  readonly lost: number;
  /** Whether several states of a process match the same lines. */
  readonly isUnclear: boolean;
  /** The names in the log of the processes that have no line. */
  readonly silent: readonly string[];
  /** The state fields that no line logs, such as `field term of server`. */
  readonly neverShown: readonly string[];
}

interface Line {
  readonly number: number;
  readonly text: unknown;
  readonly readings: readonly Shown[];
  next: Line | undefined;
  /** Whether it was compared again after a difference. */
  isAgain: boolean;
}

/** A process, with the queue of its lines that are not matched yet. */
interface Writer {
  readonly at: number;
  readonly id: ProcessId;
  readonly follower: Follower;
  hasLines: boolean;
  first: Line | undefined;
  last: Line | undefined;
  /** Why each interpretation of the first line does not match; empty if one does. */
  mismatches: readonly Mismatch[];
  /** Whether the state of the process is unknown after a difference. */
  isLost: boolean;
}

/** Whether the first line may still match, once another process has sent a message. */
const isWaiting = ({ mismatches }: Writer): boolean =>
  mismatches.some(({ part }) => part === 'unsent');

/**
 * Matches a log with steps of a protocol. Each process is tracked separately, and waits when it receives a message that has not been sent
 * yet. The messages thus order the processes, and no clock is needed.
 */
export class Replay {
  readonly #mapping: LogMapping;
  readonly #projection: Projection;
  readonly #writers: readonly Writer[];
  readonly #byId: ReadonlyMap<unknown, Writer>;
  readonly #byName: ReadonlyMap<string, Writer>;
  readonly #woken: Writer[] = [];
  readonly #score = new Score<Difference>();
  /** The keys of logged messages that the model sends differently or not at all. */
  readonly #replaced = new Set<string>();
  readonly #placeOf: (line: number) => string;
  readonly #onStep: (step: LogStep) => void;
  #isPastDifferences = false;
  #lines = 0;
  #explained = 0;
  #differing = 0;
  #skipped = 0;
  #isUnclear: boolean;

  /**
   * @param mayDuplicate whether a message may arrive more than once
   * @param onStep receives the steps in an order that is an execution of the whole model, as long as only one state matches
   * @param locationOf the location of a line for error messages, by its number
   */
  constructor(
    protocol: ProtocolInstance,
    mapping: LogMapping,
    mayRepeat: boolean,
    onStep: (step: LogStep) => void,
    placeOf: (line: number) => string,
  ) {
    this.#mapping = mapping;
    this.#onStep = onStep;
    this.#placeOf = placeOf;
    this.#projection = new Projection(protocol, mapping);
    const steps = new ProcessSteps(protocol);
    const starts = protocol.processes.map((_, at) => steps.starts(at));
    this.#isUnclear = starts.some(({ length }) => length > 1);
    this.#writers = protocol.processes.map(({ id }, at) => ({
      at,
      id,
      follower: new Follower(at, steps, this.#projection, mayRepeat),
      hasLines: false,
      first: undefined,
      last: undefined,
      mismatches: [],
      isLost: false,
    }));
    this.#byId = new Map(this.#writers.map((one) => [one.id, one]));
    this.#byName = new Map(
      this.#writers.map((one) => [String(this.#projection.nameOf(one.at)), one]),
    );
    for (const { sent } of starts.flat()) for (const message of sent) this.#send({ message });
  }

  add(number: number, text: unknown): void {
    this.#lines++;
    const hint = hintOn(text);
    const readings = readingsIn(this.#at(number, () => this.#mapping.line(text), hint));
    if (readings[0] === undefined) {
      this.#skipped++;
      return;
    }
    if (readings[0].process === undefined)
      throw new ModelError(
        `${this.#placeOf(number)}: this line does not name a process. To skip it, return undefined from the mapping's \`line\` function.${hint}`,
      );
    const name = String(readings[0].process);
    const writer = this.#byName.get(name);
    if (writer === undefined)
      throw new ModelError(
        `${this.#placeOf(number)}: ${unknownName('process', name, [...this.#byName.keys()])} If the log uses different names from the model, map them with names: { … }.`,
      );
    writer.hasLines = true;
    const line = { number, text, readings, next: undefined, isAgain: false };
    if (writer.first === undefined) writer.first = line;
    else writer.last!.next = line;
    writer.last = line;
    if (writer.mismatches.length === 0) this.#wake(writer);
  }

  /**
   * The result for the lines so far. If a process still waits for a message, then either no process sent it, or its sender was tracked only
   * up to an earlier difference.
   */
  end(): Explanation {
    const differences = this.#stuck().map((one) => this.#differenceOf(one));
    const found = {
      lines: this.#lines,
      skipped: this.#skipped,
      differences,
      isUnclear: this.#isUnclear,
      silent: [...this.#byName].flatMap(([name, { hasLines }]) => (hasLines ? [] : [name])),
      neverShown: [...new Set(this.#writers.flatMap(({ follower }) => follower.neverShown))],
      lost: this.#writers.reduce((sum, { follower }) => sum + follower.arriving.count, 0),
    };
    this.#goOn();
    return {
      ...found,
      explained: this.#explained,
      left: this.#lines - this.#skipped - this.#explained - this.#differing,
      tallies: this.#score.tallies,
      findings: this.#score.findings,
    };
  }

  /** The processes whose first line does not match. Those that may only be waiting for another come last. */
  #stuck(): readonly Writer[] {
    return this.#writers
      .filter(({ mismatches, isLost }) => mismatches.length > 0 && !isLost)
      .sort(
        (one, other) =>
          Number(isWaiting(one)) - Number(isWaiting(other)) ||
          one.first!.number - other.first!.number,
      );
  }

  #wake(writer: Writer): void {
    this.#woken.push(writer);
    for (let one = this.#woken.pop(); one !== undefined; one = this.#woken.pop()) {
      try {
        if (!one.isLost) this.#run(one);
      } catch (error) {
        // After a difference a process may be in a state that the model never reaches, and in which its functions fail.
        if (!this.#isPastDifferences) throw error;
        one.isLost = true;
      }
    }
  }

  /** Matches the queued lines of a process until one does not match. */
  #run(writer: Writer): void {
    for (; writer.first !== undefined; writer.first = writer.first.next) {
      writer.mismatches = [];
      const mismatches = this.#mismatches(writer, writer.first);
      if (mismatches.length === writer.first.readings.length) {
        writer.mismatches = mismatches;
        return;
      }
      if (writer.first.isAgain) this.#differing++;
      else this.#explained++;
    }
  }

  /** Accepts the first interpretation of a line that matches. Returns why the earlier ones do not. */
  #mismatches({ at, follower }: Writer, { number, readings }: Line): readonly Mismatch[] {
    const mismatches: Mismatch[] = [];
    for (const reading of readings) {
      const compared = this.#at(number, () => follower.compare(reading, number));
      if ('part' in compared) {
        mismatches.push(compared);
        continue;
      }
      const { steps, sent } = follower.accept(reading, compared);
      if (isStep(reading))
        this.#score.begin(at, nameOfStep(steps.at(-1)!), this.#isDoubtful(reading));
      this.#isUnclear ||= compared.length > 1;
      // Properties are evaluated only up to the first differences.
      if (!this.#isUnclear && !this.#isPastDifferences)
        for (const step of steps) this.#onStep(step);
      for (const one of sent) this.#send(one);
      break;
    }
    return mismatches;
  }

  /**
   * Puts a message in flight, and wakes its receiver if that is waiting.
   * @param key the message's key in the log, if that differs from the model's
   */
  #send(sent: Sent, key?: string): void {
    const receiver = this.#byId.get(sent.message.to);
    if (receiver === undefined) return;
    receiver.follower.arriving.add(sent, key);
    if (isWaiting(receiver)) this.#woken.push(receiver);
  }

  /** Also compares the lines after the first differences, as long as the state of their process can be recovered. */
  #goOn(): void {
    this.#isPastDifferences = true;
    for (let [one] = this.#stuck(); one !== undefined; [one] = this.#stuck()) {
      this.#passOver(one);
      this.#wake(one);
    }
  }

  /** Records the difference of a process and recovers its state, so that the same line or the next can be compared. */
  #passOver(writer: Writer): void {
    const { at, follower, mismatches } = writer;
    const line = writer.first!;
    const [reading, mismatch] = furthestOf(line, mismatches);
    const { part } = mismatch;
    const isBefore = part === 'unmatched' || part === 'before';
    if (!isBefore && isStep(reading))
      this.#score.begin(at, follower.nameOf(reading, mismatch), this.#isDoubtful(reading, part));
    this.#score.differ(at, part, follower.insteadOf(mismatch), () => this.#differenceOf(writer));
    const { resume } = this.#mapping;
    const look = isBefore ? reading.before : reading.after;
    const next = this.#at(line.number, () =>
      follower.statesLike(look, mismatch, line.number, (local) =>
        resume?.(local, line.text, writer.id),
      ),
    );
    if (next.length === 0) {
      writer.isLost = true;
      this.#differing++;
      return;
    }
    writer.mismatches = [];
    const { sent, replaced } = follower.goOn(reading, next, isBefore);
    for (const one of sent) this.#send(one);
    for (const [key, message] of replaced) {
      if (message === undefined || this.#projection.keyOf(message) !== key) this.#replaced.add(key);
      if (message !== undefined) this.#send({ message }, key);
    }
    line.isAgain = true;
    if (isBefore) return;
    this.#differing++;
    writer.first = line.next;
  }

  /** Runs user code for a line, and adds the line's location to any error. */
  #at<Result>(line: number, run: () => Result, hint = ''): Result {
    try {
      return run();
    } catch (error) {
      const place = this.#placeOf(line);
      throw error instanceof ModelError
        ? new ModelError(`${place}: ${error.message}`)
        : wrapFailure(`${place}: the mapping`, error, hint && `.${hint}`);
    }
  }

  /**
   * Whether a difference in this line may only be a consequence of an earlier one: it receives a message that the model sends differently,
   * or that a process with an unknown state may have sent.
   */
  #isDoubtful({ receives }: Shown, part?: Mismatch['part']): boolean {
    if (receives === undefined) return false;
    if (part === 'unsent' && this.#writers.some(({ isLost }) => isLost)) return true;
    return this.#replaced.size > 0 && this.#replaced.has(this.#projection.keyOfFields(receives));
  }

  /** The difference of a process, for the interpretation that matches furthest. */
  #differenceOf({ at, follower, first, mismatches }: Writer): Difference {
    const { number: line, text } = first!;
    const [, furthest] = furthestOf(first!, mismatches);
    const what = { ...follower.insteadOf(furthest), ...follower.backgroundOf(furthest) };
    return { line, text, at, part: furthest.part, ...what };
  }
}

const furthestOf = ({ readings }: Line, mismatches: readonly Mismatch[]) =>
  mismatches
    .map((one, at) => [readings[at]!, one] as const)
    .reduce((one, other) => (other[1].fitting > one[1].fitting ? other : one));
