import { describe, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { pbftSpec } from '../../../../../specs/pbft.ts';
import { tendermintSpec } from '../../../../../specs/tendermint.ts';
import { zyzzyvaSpec } from '../../../../../specs/zyzzyva.ts';
import { expectSameStates } from './same-states.ts';

describe.each([tendermintSpec, pbftSpec, zyzzyvaSpec])('two rounds of $name', (spec) => {
  test.each([1, 2])('reach the states of a naive search (traitors: %i)', (traitors) =>
    expectSameStates(configure(spec, { set: { rounds: 2, traitors } })),
  );
});
