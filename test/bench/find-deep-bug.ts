// A program that searches for one deep bug on one core, and prints an `Attempt` as JSON. Its arguments are a `Task` as JSON.
import { configure } from '../../checker/language/spec/configuration.ts';
import type { StrategyName } from '../../checker/language/spec/variant.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { DEEP_BUGS } from './deep-bug-cases.ts';

export interface Task {
  /** The index in `DEEP_BUGS`. */
  readonly bug: number;
  readonly strategy: StrategyName;
  readonly seed: number;
  /** The limit on the CPU time of the whole process, which includes loading, shortening and replay. */
  readonly cpuSeconds: number;
}

export interface Attempt {
  readonly states: number;
  readonly cpuSeconds: number;
  /** The length of the counterexample, if it was found and confirmed within the limit. */
  readonly steps?: number;
}

const usedSeconds = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};

async function attempt({ bug, strategy, seed, cpuSeconds: limit }: Task): Promise<Attempt> {
  const { spec, known: _, ...selection } = DEEP_BUGS[bug]!;
  const configuration = configure(spec, selection);
  const overrun = new AbortController();
  const { states, properties } = await checkConfiguration(configuration, {
    ...{ engine: 'auto', strategy, seed, symmetry: true, limits: {} },
    signal: overrun.signal,
    onProgress: () => void (usedSeconds() > limit && overrun.abort()),
  });
  const cpuSeconds = usedSeconds();
  const { path, unconfirmed } = properties.find(({ name }) => name === configuration.violates)!;
  const isFound = path !== undefined && !unconfirmed && cpuSeconds <= limit;
  return { states, cpuSeconds, ...(isFound && { steps: path.steps.length }) };
}

console.log(JSON.stringify(await attempt(JSON.parse(process.argv[2] ?? ''))));
