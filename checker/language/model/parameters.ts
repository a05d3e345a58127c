/** The parameters of a model: how they are declared, and how their values are parsed from `--set`, scopes and variants. */

import { describeValue, UsageError } from '../errors.ts';
import { nearestName } from '../suggestions.ts';
import { aNumber, aString, fields, listOf, validateArguments } from '../validators.ts';

export type ParameterValue = number | boolean | string;

/** The value of a number without a limit. */
export const UNLIMITED = 'unlimited';
export type Unlimited = typeof UNLIMITED;

/** An integer from `from` to `to`, both included. */
export interface IntegerParameter {
  readonly type: 'integer';
  readonly default: number | Unlimited;
  readonly from: number;
  readonly to: number;
  /** Whether it may also be `unlimited`. */
  readonly orUnlimited?: boolean;
}

/** One string from a fixed list. */
export interface ChoiceParameter<Option extends string> {
  readonly type: 'choice';
  readonly default: Option;
  readonly words: readonly Option[];
}

/** A switch: true or false. */
export interface FlagParameter {
  readonly type: 'flag';
  readonly default: boolean;
}

export type Parameter = IntegerParameter | ChoiceParameter<string> | FlagParameter;

/** A parameter as a model declares it; a bare boolean is a switch with that default. */
export type ParameterDeclaration = Parameter | boolean;

export type ParameterDeclarations = Readonly<Record<string, ParameterDeclaration>>;

/** The type of a parameter's value, from its declaration. */
export type ValueOf<D extends ParameterDeclaration> =
  D extends ChoiceParameter<infer Option> ? Option : D extends IntegerParameter ? number : boolean;

export type ValuesOf<D extends ParameterDeclarations> = {
  readonly [Name in keyof D]: ValueOf<D[Name]>;
};

export type ParameterValues = Readonly<Record<string, ParameterValue>>;

/**
 * Declares a parameter whose value is an integer.
 *
 * `clients: integer(3, { from: 1, to: 5 })`
 *
 * @param defaultValue the value that applies unless a setting overrides it
 * @param range the lowest and the highest value allowed
 */
export const integer = (
  defaultValue: number,
  range: { readonly from: number; readonly to: number },
): IntegerParameter => {
  const expected = { default: aNumber, range: fields({ from: aNumber, to: aNumber }) };
  validateArguments('integer', expected, { default: defaultValue, range });
  return { type: 'integer', default: defaultValue, ...range };
};

/**
 * Declares a parameter whose value is one of several strings.
 *
 * `mode: choice('safe', 'fast')`
 *
 * @param words the allowed values, of which the first is the default
 */
export const choice = <const Options extends readonly [string, ...string[]]>(
  ...words: Options
): ChoiceParameter<Options[number]> => {
  validateArguments('choice', { words: listOf(aString) }, { words });
  return { type: 'choice', default: words[0], words };
};

/** Expands the shorthand for a flag. */
export const parameterOf = (declaration: ParameterDeclaration): Parameter =>
  typeof declaration === 'boolean' ? { type: 'flag', default: declaration } : declaration;

/** The fixed choices of a parameter; none for a number. */
export const choicesOf = (parameter: Parameter): readonly string[] =>
  parameter.type === 'flag' ? ['false', 'true'] : 'words' in parameter ? parameter.words : [];

/** Describes the values that a parameter accepts. */
export function describeRange(parameter: Parameter): string {
  switch (parameter.type) {
    case 'integer':
      return `an integer from ${parameter.from} to ${parameter.to}${parameter.orUnlimited ? `, or ${UNLIMITED}` : ''}`;
    case 'choice':
      return `one of ${parameter.words.join(', ')}`;
    case 'flag':
      return 'true or false';
  }
}

/**
 * Parses a parameter's value from the string after `--set name=`, or from the setting of a variant.
 * @param findIntended names another parameter for which an invalid value may be meant
 * @throws UsageError with the range and the nearest valid value, if the value is not valid.
 */
export function parseParameter(
  name: string,
  parameter: Parameter,
  setting: ParameterValue,
  findIntended?: () => string | undefined,
): ParameterValue {
  const text = String(setting);
  const value = tryParseParameter(parameter, text);
  if (value !== undefined) return value;
  const closest = nearestValidValue(parameter, text);
  const intended = findIntended?.();
  const guess = intended === undefined ? '' : ` Did you mean ${intended}=${text}?`;
  throw new UsageError(
    `${name}=${typeof setting === 'string' ? text : describeValue(setting)} is invalid: ${name} must be ${describeRange(parameter)}.${closest === undefined ? '' : ` Try ${name}=${closest}.`}${guess}`,
  );
}

/** Returns undefined if the parameter does not accept the string. */
export function tryParseParameter(parameter: Parameter, text: string): ParameterValue | undefined {
  switch (parameter.type) {
    case 'flag':
      return text === 'true' || (text === 'false' ? false : undefined);
    case 'choice':
      return parameter.words.find((option) => option === text);
    case 'integer': {
      if (text === UNLIMITED && parameter.orUnlimited) return UNLIMITED;
      const value = /^-?\d+$/.test(text) ? Number(text) : Number.NaN;
      return value >= parameter.from && value <= parameter.to ? value : undefined;
    }
  }
}

function nearestValidValue(parameter: Parameter, text: string): string | undefined {
  switch (parameter.type) {
    case 'flag':
      if (/^(yes|on|1)$/i.test(text)) return 'true';
      return /^(no|off|0)$/i.test(text) ? 'false' : nearestName(text, ['true', 'false']);
    case 'choice':
      return nearestName(text, parameter.words);
    case 'integer': {
      const value = parseWrittenInteger(text);
      if (Number.isNaN(value))
        return (
          (parameter.orUnlimited && nearestName(text, [UNLIMITED])) || String(parameter.default)
        );
      return String(Math.min(Math.max(value, parameter.from), parameter.to));
    }
  }
}

/** Parses an integer as people write it: `1000`, `1_000`, `1e3`, or with full-width digits. Returns NaN for anything else. */
export function parseWrittenInteger(text: string): number {
  const digits = text.normalize('NFKC').replaceAll(/(?<=\d)_(?=\d)/g, '');
  return /^[+-]?\d+(e\+?\d+)?$/i.test(digits) ? Number(digits) : Number.NaN;
}
