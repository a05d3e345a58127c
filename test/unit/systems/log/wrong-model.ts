import type { Message } from '../../../../checker/index.ts';
import { Step } from '../../../../checker/language/model/effects.ts';
import { wrapModelFunctions } from '../../../../checker/language/model/transform.ts';
import type { LogMapping } from '../../../../checker/systems/log/mapping.ts';

/** A mapping whose model sends other messages. @param change the message that is sent instead */
export function sendingOthers(
  mapping: LogMapping,
  change: (message: Message) => Message,
): LogMapping {
  const changed = (step: unknown) =>
    step instanceof Step
      ? new Step(
          step.next,
          step.sends.map(({ to, message }) => ({ to, message: change(message) })),
          step.timers,
        )
      : step;
  const { model } = mapping.spec;
  const instantiate: typeof model.instantiate = (values) =>
    wrapModelFunctions(model.instantiate(values), (_, run) => {
      const other = (...given: Parameters<typeof run>) => {
        const returned = run(...given);
        return Array.isArray(returned) ? returned.map(changed) : changed(returned);
      };
      // It returns what `run` does, with other messages.
      return other as typeof run;
    });
  return { ...mapping, spec: { ...mapping.spec, model: { ...model, instantiate } } };
}
