import { UsageError } from './errors.ts';

/**
 * The former name of each option that was renamed. Programs and commands may use either name, and saved files and JSON keep the former
 * one. The manual, the help and the reports use only the current one.
 */
export const FORMER_NAMES = {
  preemptions: 'interruptions',
  maxSteps: 'answers',
  tasks: 'runs',
  mutate: 'ablate',
} as const;

/**
 * The name under which a setting is shown. The built-in bounds of async code are stored under their former names, and keep them if the
 * user has declared a parameter or bound with the current name.
 */
export const currentName = (name: string, settings: object, isAsync = false): string =>
  (['preemptions', 'maxSteps'] as const).find(
    (current) => isAsync && FORMER_NAMES[current] === name && !Object.hasOwn(settings, current),
  ) ?? name;

interface SpecLike {
  readonly name: string;
  readonly parameters: object;
  readonly model: { readonly isAsync?: true };
}

type ByName<Value> = Readonly<Record<string, Value>>;

export const settingName = ({ parameters, model }: SpecLike, name: string): string =>
  currentName(name, parameters, model.isAsync);

/** Translates settings for display. */
export const withCurrentNames = <Value>(spec: SpecLike, settings: ByName<Value>): ByName<Value> =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [settingName(spec, name), value]),
  );

/** Translates the settings that a user wrote for storage. @throws UsageError if a setting appears under both names */
export function withFormerNames<Value>(spec: SpecLike, settings: ByName<Value>): ByName<Value> {
  const entries = Object.entries(settings).map(([name, value]) => {
    const stored =
      Object.keys(spec.parameters).find((key) => settingName(spec, key) === name) ?? name;
    if (stored !== name && Object.hasOwn(settings, stored))
      throw new UsageError(bothNames(spec.name, name, stored));
    return [stored, value];
  });
  return Object.fromEntries(entries);
}

export const bothNames = (spec: string, current: string, former: string): string =>
  `${spec}: ${former} is the former name of ${current}, and both are set. Remove ${former}.`;
