import { rulebookLocation } from '../../../language/model/rules.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { instrumentation } from '../../../search/probes/instrumentation.ts';
import { withThrowingStep } from '../../../search/trace/causes/throwing-step.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { brokenRules } from '../../display/phrases.ts';

/** Adds the doc comments of the rules that a variant breaks to its trace, so that the diagram can state the correct behaviour. */
export function withRuleComments(trace: Trace, { model }: Spec): Trace {
  const broken = new Set(withThrowingStep(trace).steps.flatMap(brokenRules));
  const rules = Object.entries(model.rules).flatMap(([name, rule]) => {
    const location = broken.has(name) && rulebookLocation(rule);
    const comment = location && instrumentation()?.code.docComment(location, name);
    return comment ? `${name}: ${comment}` : [];
  });
  return rules.length === 0 ? trace : { ...trace, rules };
}
