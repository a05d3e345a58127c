import type { JSX } from 'preact';
import type { Spec } from '../../../language/spec/spec.ts';
import type { ReplayedWalk } from '../replayed-walk.ts';
import { beginningOf, type Walk } from '../walk.ts';

/** Chooses the spec, its variant, scope and settings. Each choice begins a new walk. */
export function ModelChoice({
  walk,
  specs,
  replayed,
  onWalk,
}: {
  readonly walk: Walk;
  readonly specs: readonly Spec[];
  /** Undefined if the model cannot be made with the present settings. */
  readonly replayed: ReplayedWalk | undefined;
  readonly onWalk: (walk: Walk) => void;
}): JSX.Element {
  const spec = specs.find(({ name }) => name === walk.spec);
  const { variant, scope, set } = walk;
  const begin = (chosen: Partial<Walk>) => onWalk({ ...beginningOf(walk), ...chosen });
  const starts = replayed?.starts ?? [];
  const values = { ...replayed?.way[0]?.configuration.parameters, ...set };
  return (
    <>
      {specs.length > 1 && (
        <Choice
          label="spec"
          value={walk.spec}
          words={specs.map(({ name }) => name)}
          onChoice={(name = '') => onWalk(beginningOf({ spec: name }))}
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
        <div>
          {Object.entries(spec?.parameters ?? {}).map(([name, parameter]) => (
            <label key={name}>
              {name}
              <input
                value={String(values[name] ?? parameter.default)}
                onChange={({ currentTarget: { value } }) =>
                  begin({ set: { ...set, [name]: value } })
                }
              />
            </label>
          ))}
        </div>
      </details>
    </>
  );
}

const changed = (set: Walk['set'] = {}): readonly string[] =>
  Object.entries(set).map(([name, value]) => `${name}=${value}`);

/** @param none the text of the option to choose nothing, if this is possible */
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
