/** The explorer's header controls, with which the user selects the spec, variant, scope, initial state and settings. */

import type { JSX } from 'preact';
import { choicesOf, type Parameter } from '../../../language/model/parameters.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import type { ReplayedWalk } from '../replayed-walk.ts';
import { beginningOf, type Walk } from '../walk.ts';
import type { Navigation } from './pane-props.ts';

interface Props extends Navigation {
  readonly specs: readonly Spec[];
  /** Undefined if the model cannot be built with the current settings. */
  readonly replayed: ReplayedWalk | undefined;
}

/** Each selection starts again from an initial state. */
export function ModelChoice({ walk, go, specs, replayed }: Props): JSX.Element {
  const spec = specs.find(({ name }) => name === walk.spec);
  const { variant, scope, set } = walk;
  const begin = (chosen: Partial<Walk>) => go({ ...beginningOf(walk), ...chosen });
  const starts = replayed?.starts ?? [];
  const values = { ...replayed?.way[0]?.configuration.parameters, ...set };
  const setting = (name: string, parameter: Parameter) => {
    const [value, words] = [String(values[name] ?? parameter.default), choicesOf(parameter)];
    const change = (word = '') => begin({ set: { ...set, [name]: word } });
    return words.length > 0 ? (
      <Choice key={name} label={name} value={value} words={words} onChoice={change} />
    ) : (
      <label key={name}>
        {name}
        <input value={value} onChange={({ currentTarget }) => change(currentTarget.value)} />
      </label>
    );
  };
  return (
    <>
      {specs.length > 1 && (
        <Choice
          label="spec"
          value={walk.spec}
          words={specs.map(({ name }) => name)}
          onChoice={(name = '') => go(beginningOf({ spec: name }))}
        />
      )}
      <Choice
        label="variant"
        value={variant}
        none="original model"
        words={Object.keys(spec?.variants ?? {})}
        onChoice={(chosen) => begin({ variant: chosen })}
      />
      <Choice
        label="scope"
        value={scope}
        none="default settings"
        words={Object.keys(spec?.scopes ?? {})}
        onChoice={(chosen) => begin({ scope: chosen })}
      />
      {starts.length > 1 && (
        <Choice
          label="initial state"
          value={String(walk.start + 1)}
          words={starts.map((_, index) => String(index + 1))}
          onChoice={(number) => begin({ start: Number(number) - 1 })}
        />
      )}
      <details class="settings">
        <summary>{['settings', ...changed(set)].join(' ')}</summary>
        <div>{Object.entries(spec?.parameters ?? {}).map(([name, one]) => setting(name, one))}</div>
      </details>
    </>
  );
}

const changed = (set: Walk['set'] = {}): readonly string[] =>
  Object.entries(set).map(([name, value]) => `${name}=${value}`);

/** A drop-down menu. @param none the label of the option that selects nothing, if there is one */
const Choice = ({
  label,
  value = '',
  none,
  words,
  onChoice,
}: {
  readonly label: string;
  readonly value: string | undefined;
  readonly none?: string;
  readonly words: readonly string[];
  readonly onChoice: (word: string | undefined) => void;
}): JSX.Element | null =>
  words.length === 0 ? null : (
    <label>
      {label}
      <select
        value={value}
        onChange={({ currentTarget }) => onChoice(currentTarget.value || undefined)}
      >
        {none !== undefined && <option value="">{none}</option>}
        {words.map((word) => (
          <option key={word} value={word}>
            {word}
          </option>
        ))}
      </select>
    </label>
  );
