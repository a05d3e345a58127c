import { Record } from 'immutable';
import { expect, test } from 'vitest';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { stringifyJson } from '../../../../checker/language/values/canonical.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import {
  deserialiseState,
  serialiseState,
} from '../../../../checker/search/engine/state-serialisation.ts';
import { transitionSystemOf } from '../../../../checker/search/semantics/configured-system.ts';
import { raftSpec } from '../../../../specs/raft.ts';

test('a state that was deserialised has the same successors', () => {
  const [configuration] = configureScopes(raftSpec, {});
  const system = transitionSystemOf(configuration!);
  const random = randomNumbers(1);
  let state = system.initial[0]!;
  for (let step = 0; step < 60; step++) {
    const successors = system.successors(state);
    const [data] = serialiseState(state);
    const again = system.successors(deserialiseState(JSON.parse(JSON.stringify(data))));
    const serialised = [successors, again].map((all) =>
      // The types of Records have other names.
      all.map(({ target }) =>
        stringifyJson(system.jsonOf(target)).replaceAll(/"#record":"\w+"/g, ''),
      ),
    );
    expect(serialised[1]).toEqual(serialised[0]);
    state = successors[random(successors.length)]!.target;
  }
});

test('a state is not serialised if its Records could not be built without their type', () => {
  expect(serialiseState({ one: Record({ _id: 1 })() })).toEqual([]);
});
