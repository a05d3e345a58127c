import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { exceededBound } from '../../../checker/search/semantics/configured-system.ts';
import type { Transition } from '../../../checker/search/semantics/transition.ts';
import { transitionKey } from '../../../checker/search/semantics/transition-text.ts';
import { after, endOf, type Run, startsOf } from '../../../checker/search/trace/run.ts';

/** A random run with at most one step for each number in `draws`, which chooses the transition. */
export function walk(configuration: Configuration, draws: readonly number[]): Run {
  let [run] = startsOf(configuration);
  if (run === undefined) throw new RangeError('there is no initial state');
  const { system } = run;
  for (const draw of draws) {
    const successors = system
      .successors(endOf(run))
      .filter(({ target }) => !exceededBound(configuration, target, system.view(target)));
    const successor = successors[draw % successors.length];
    if (successor === undefined) return run;
    run = after(run, successor);
  }
  return run;
}

/** The run along given transitions, each with its first successor unless another one is chosen. */
export function along(
  configuration: Configuration,
  transitions: readonly Transition[],
  choices: readonly number[] = [],
): Run {
  let run = walk(configuration, []);
  for (const [index, transition] of transitions.entries()) {
    const wanted = transitionKey(transition);
    const successor = run.system
      .successors(endOf(run))
      .filter((one) => transitionKey(one.transition) === wanted)[choices[index] ?? 0];
    if (successor === undefined) throw new RangeError(`not possible: ${wanted}`);
    run = after(run, successor);
  }
  return run;
}
