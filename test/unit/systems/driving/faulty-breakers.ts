/** Mistakes in a circuit breaker. */
export const FAULTS = [
  'opens after one failure',
  'opens after three failures',
  'counts failures that are over',
  'counts refused calls as failures',
  'lets calls through while it is open',
  'lets all calls through while it is half open',
  'rests for one tick only',
  'is half open for good after a success',
  'closes after a failure while it is half open',
  'rests for ever the second time',
  'takes a late reply for a success',
  'counts a timeout after a success',
] as const;

export type Fault = (typeof FAULTS)[number];

/** A small circuit breaker as `models/circuit-breaker.ts` describes it, and with one mistake. */
export class Breaker<Input> {
  at: 'closed' | 'open' | 'halfOpen' = 'closed';
  #failures = 0;
  #calls = 0;
  #rests = 0;
  readonly #run: (input: Input) => Promise<void>;
  readonly #tick: number;
  readonly #fault: Fault | undefined;

  constructor(run: (input: Input) => Promise<void>, tick: number, fault?: Fault) {
    this.#run = run;
    this.#tick = tick;
    this.#fault = fault;
  }

  /** Calls the service, unless the breaker is open. */
  fire(input: Input): void {
    if (!this.#mayPass()) {
      if (this.#has('counts refused calls as failures')) this.#fail();
      return;
    }
    this.#calls++;
    let isWaiting = true;
    const end = () => {
      if (isWaiting) this.#calls--;
      isWaiting = false;
    };
    const timer = setTimeout(() => {
      end();
      this.#fail();
    }, this.#tick);
    void this.#run(input).then(() => {
      if (!isWaiting && !this.#has('takes a late reply for a success')) return;
      if (!this.#has('counts a timeout after a success')) clearTimeout(timer);
      end();
      this.#succeed();
    });
  }

  #mayPass(): boolean {
    if (this.at === 'open') return this.#has('lets calls through while it is open');
    if (this.at === 'closed') return true;
    return this.#calls === 0 || this.#has('lets all calls through while it is half open');
  }

  #succeed(): void {
    if (!this.#has('counts failures that are over')) this.#failures = 0;
    if (!this.#has('is half open for good after a success')) this.at = 'closed';
  }

  #fail(): void {
    this.#failures++;
    const isTested = this.at === 'halfOpen';
    if (isTested && this.#has('closes after a failure while it is half open')) this.at = 'closed';
    else if (isTested || this.#failures === this.#mostFailures()) this.#open();
  }

  #mostFailures(): number {
    if (this.#has('opens after one failure')) return 1;
    return this.#has('opens after three failures') ? 3 : 2;
  }

  #open(): void {
    this.at = 'open';
    this.#failures = 0;
    if (this.#rests++ > 0 && this.#has('rests for ever the second time')) return;
    const ticks = this.#has('rests for one tick only') ? 1 : 2;
    setTimeout(() => {
      this.at = 'halfOpen';
    }, ticks * this.#tick);
  }

  #has(fault: Fault): boolean {
    return this.#fault === fault;
  }
}
