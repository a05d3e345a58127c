/**
 * The virtual clock that real servers follow during a check, and the warnings for requests that depend on a server's real clock or random
 * numbers.
 */

import type { Finding } from '../../language/findings/finding.ts';

/** An execution takes about this many real milliseconds anyway, so a real clock that lags by less is as good as a virtual one. */
const TOLERANCE = 10;

/** The virtual time of the current execution. Its findings accumulate over the whole check. */
export class ServerClock {
  /** The date at which the execution began, in milliseconds since 1970. */
  startDate = Date.now();
  /** The virtual milliseconds that have passed since then. */
  elapsed = 0;
  /** The sequence number that the first entry of a Redis stream gets in each millisecond. */
  firstSequence = 0;
  readonly findings = new Map<string, Finding>();

  /** Notes that a request depends on a real clock of a server, which is wrong only once virtual time has passed. */
  noteClockRead(subject: string, remedy: string): void {
    if (this.elapsed >= TOLERANCE) this.warn(subject, remedy);
  }

  warn(subject: string, remedy: string): void {
    this.findings.set(subject, {
      code: 'clock-stands-still',
      subject,
      seen: `The code depends on ${subject}, which does not follow virtual time.`,
      why: 'The server missed the time that passed in timers and pauses, so a deadline or an expiry there was not explored, and a counterexample that relies on one may be spurious.',
      remedy,
    });
  }

  noteRandom(subject: string): void {
    this.findings.set(subject, {
      code: 'random-not-explored',
      subject,
      seen: `The code uses ${subject}, whose result the server draws at random.`,
      why: 'Only the results that the server happened to draw were explored.',
      remedy:
        'Make the choice in the code, and try the values that matter in scopes. If any result will do, accept this warning.',
    });
  }
}
