/** The part of the package that the tests use; it comes without types. */
declare module 'opossum' {
  class CircuitBreaker<Input extends readonly unknown[], Output> {
    constructor(
      call: (...input: Input) => Promise<Output>,
      options: {
        /** Milliseconds until a call fails. */
        readonly timeout: number;
        /** Milliseconds until an open breaker lets a call try. */
        readonly resetTimeout: number;
        /** The fewest calls that can open the breaker. */
        readonly volumeThreshold: number;
        readonly errorThresholdPercentage: number;
      },
    );
    readonly closed: boolean;
    readonly halfOpen: boolean;
    fire(...input: Input): Promise<Output>;
  }
  export = CircuitBreaker;
}
