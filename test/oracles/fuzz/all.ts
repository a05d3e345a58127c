import { isLiveness } from '../../../checker/language/property/property.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import {
  type CheckResult,
  ENGINES,
  type EngineName,
} from '../../../checker/search/engine/result.ts';
import { allSpecs } from '../../support/all-specs.ts';

// Compares two engines on every spec and variant of this repository: `node --import tsx/esm test/oracles/fuzz/all.ts fast reference [PART OF A NAME]`.

/** Larger searches are skipped. */
const MOST_STATES = 20_000;

const [first = 'fast', second = 'reference', part = ''] = process.argv.slice(2);
const engines = [first, second].map((name) => {
  const engine = ENGINES.find((one) => one === name);
  if (engine === undefined) throw new Error(`no engine is called ${name}: ${ENGINES.join(', ')}`);
  return engine;
});

/** The parts of a result that all engines share. The reference engine does not decide liveness. */
const summaryOf = ({ states, transitions, actions, properties }: CheckResult) => ({
  states,
  transitions,
  taken: actions.flatMap(({ name, taken }) => (taken > 0 ? `${name} ${taken}` : [])).sort(),
  properties: properties
    .filter(({ kind }) => !isLiveness(kind))
    .map(({ name, status, path }) => [name, status, path?.steps.length]),
});

/** What an engine finds, as text; undefined if the search is too large. */
async function foundBy(
  engine: EngineName,
  spec: Spec,
  variant: string | undefined,
): Promise<string | undefined> {
  const result = await checkConfiguration(
    configure(spec, variant === undefined ? {} : { variant }),
    {
      engine,
      purpose: 'engine test',
      strategy: 'bfs',
      seed: 1,
      keepGoing: true,
      limits: { states: MOST_STATES },
    },
  );
  return result.stopped === undefined ? JSON.stringify(summaryOf(result)) : undefined;
}

async function compareAll(): Promise<void> {
  let compared = 0;
  let differing = 0;
  for (const spec of allSpecs.filter(({ name }) => name.includes(part)))
    for (const variant of [undefined, ...Object.keys(spec.variants ?? {})]) {
      const [one, other] = [
        await foundBy(engines[0]!, spec, variant),
        await foundBy(engines[1]!, spec, variant),
      ];
      if (one === undefined && other === undefined) continue;
      compared++;
      if (one === other) continue;
      differing++;
      console.log(`${spec.name} ${variant ?? ''}\n  ${first}: ${one}\n  ${second}: ${other}`);
    }
  console.log(`${compared} compared: ${differing} differ.`);
  process.exitCode = differing > 0 ? 1 : 0;
}

void compareAll();
