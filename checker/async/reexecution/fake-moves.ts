/**
 * Lists the scheduling decisions (moves) that concern live fakes: when a call takes effect, when its response arrives, and whether a fault
 * strikes in between.
 */

import { inCall } from '../tasks/step-text.ts';
import { valueText } from './forms.ts';
import type { FakeCall, Outcome } from './live-fakes.ts';
import { FATE_TEXTS, FATES, type Fate, fatefulMoves, type Move } from './move.ts';
import type { Scene } from './scene.ts';

/** The moves in which calls of live fakes take effect and return. */
export class FakeMoves {
  readonly #scene: Scene;
  /** Calls that have timed out for their task, but may still take effect. */
  readonly #strays = new Set<FakeCall>();
  /** The call whose response the last step has deferred. */
  #justDelayed: FakeCall | undefined;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  beginStep(): void {
    this.#justDelayed = undefined;
  }

  moves(): readonly Move[] {
    const calls = [...this.#scene.fakes.calls].filter(({ task }) => !task.isDown);
    return [
      ...calls.flatMap((call) => (call.isInvoked ? this.#returns(call) : this.#sends(call, calls))),
      ...[...this.#strays].flatMap((call) => this.#lateEffects(call)),
    ];
  }

  #sends(call: FakeCall, all: readonly FakeCall[]): readonly Move[] {
    const { task, shape } = call;
    const { hasBudget } = this.#scene;
    const send = (fate?: Fate) => this.#send(call, fate);
    const direct: Move = { actor: call, shape, kind: 'progress', take: send };
    const moves = [direct];
    // Within a process, a response can be overtaken without any fault.
    const canBeOvertaken =
      all.some((other) => other !== call && other.task === task) ||
      task.idleCalls.length + task.unfinishedCalls.length > 1 ||
      task.host.timers.pending().size > 0 ||
      this.#scene.stage.mode.sharing?.allowsLate();
    const detour = async () => {
      await send('delay');
      this.#justDelayed = call;
    };
    const delays = canBeOvertaken ? undefined : direct;
    if (canBeOvertaken || this.#scene.stage.hasServers)
      moves.push({ ...direct, kind: 'deferral', variant: 'overtaken', delays, take: detour });
    moves.push(...fatefulMoves(call, shape, FATES.filter(hasBudget), send));
    for (const variant of hasBudget('loss') ? ['lost', 'timeout'] : []) {
      const take = () => this.#lose(call, variant === 'timeout');
      moves.push({ actor: call, shape, kind: 'fault', budget: 'loss', variant, take });
    }
    return moves;
  }

  #returns(call: FakeCall): readonly Move[] {
    const { outcome } = call;
    if (outcome === undefined) return [];
    const shape = `the response to ${call.shape}`;
    const text = () => `receives the response to ${call.text()}${outcomeText(outcome)}`;
    const take = (fate?: Fate) => this.#arrive(call, outcome, fate, text);
    return [
      { actor: call, shape, kind: 'progress', endsDeferral: call === this.#justDelayed, take },
      ...fatefulMoves(call, shape, ['crash', 'loss'], take),
    ];
  }

  async #send(call: FakeCall, fate: Fate | undefined): Promise<void> {
    const scene = this.#scene;
    // The fake may change its arguments.
    const request = scene.stage.mode.isLogged ? call.text() : '';
    scene.fakes.invoke(call);
    await scene.settle();
    const { outcome } = call;
    await this.#arrive(call, outcome, fate, () => request + outcomeText(outcome));
  }

  async #arrive(
    call: FakeCall,
    outcome: Outcome | undefined,
    fate: Fate | undefined,
    text: () => string,
  ): Promise<void> {
    const scene = this.#scene;
    scene.observe(outcome === undefined ? 'waits' : 'error' in outcome ? 'throws' : 'returns');
    this.#log(call, () => text() + (fate === undefined ? '' : FATE_TEXTS[fate]));
    if (fate === 'crash') await scene.crash(call.task);
    else if (fate === 'loss') scene.fakes.respond(call, { error: call.lossError() }, true);
    else if (fate === undefined && outcome !== undefined) scene.fakes.respond(call, outcome);
  }

  #lose(call: FakeCall, isStray: boolean): void {
    this.#log(call, () => `${call.text()} ${isStray ? 'times out on its way' : 'is lost'}`);
    if (isStray) this.#strays.add(call);
    this.#scene.fakes.respond(call, { error: call.lossError() }, true);
  }

  /** A fake that observes crashes takes no more requests from a crashed task. */
  #lateEffects(call: FakeCall): readonly Move[] {
    if (call.task.isDown && this.#scene.fakes.observesCrashes) return [];
    const take = () => {
      this.#strays.delete(call);
      this.#log(call, () => `${call.text()}, which had timed out, takes effect`);
      this.#scene.fakes.invoke(call);
    };
    return [{ actor: call, kind: 'fault', variant: 'stray', shape: call.shape, take }];
  }

  #log({ task, call }: FakeCall, text: () => string): void {
    this.#scene.stage.log.add(task.name, () => inCall(call, text()));
  }
}

function outcomeText(outcome: Outcome | undefined): string {
  if (outcome === undefined) return ' waits';
  if ('error' in outcome) return ` ✗ ${valueText(outcome.error)}`;
  const { value } = outcome;
  if (value === undefined) return '';
  const isResponse = Object.prototype.toString.call(value) === '[object Response]';
  return ` → ${isResponse ? Reflect.get(Object(value), 'status') : valueText(value)}`;
}
