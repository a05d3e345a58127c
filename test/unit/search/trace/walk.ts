import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import { exceededBound } from '../../../../checker/search/semantics/configured-system.ts';
import type { Transition } from '../../../../checker/search/semantics/transition.ts';
import { transitionKey } from '../../../../checker/search/semantics/transition-text.ts';
import {
  initialExecutions,
  lastStateOf,
  type ModelExecution,
  withStep,
} from '../../../../checker/search/trace/execution.ts';

/** A random run with at most one step for each number in `draws`, which chooses the transition. */
export function walk(configuration: Configuration, draws: readonly number[]): ModelExecution {
  let [run] = initialExecutions(configuration);
  if (run === undefined) throw new RangeError('there is no initial state');
  const { system } = run;
  for (const draw of draws) {
    const successors = system
      .successors(lastStateOf(run))
      .filter(({ target }) => !exceededBound(configuration, target, system.view(target)));
    const successor = successors[draw % successors.length];
    if (successor === undefined) return run;
    run = withStep(run, successor);
  }
  return run;
}

/** The run along given transitions, each with its first successor unless another one is chosen. */
export function along(
  configuration: Configuration,
  transitions: readonly Transition[],
  choices: readonly number[] = [],
): ModelExecution {
  let run = walk(configuration, []);
  for (const [index, transition] of transitions.entries()) {
    const wanted = transitionKey(transition);
    const successor = run.system
      .successors(lastStateOf(run))
      .filter((one) => transitionKey(one.transition) === wanted)[choices[index] ?? 0];
    if (successor === undefined) throw new RangeError(`not possible: ${wanted}`);
    run = withStep(run, successor);
  }
  return run;
}
