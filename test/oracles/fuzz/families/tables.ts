// State machines over one table of rows, kept in each of the usual ways. Its actions have an alternative for each row, in the order of
// iteration, and a Map of more than eight keys iterates by hash. A path goes astray if direct and memoised calls disagree on that order.
import { List, Map } from 'immutable';
import { behaviour, processes, type Spec, spec, system } from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Action } from '../../../../checker/language/model/system.ts';
import { safetyProperties, type TinyModel } from '../properties.ts';
import { allOf, asActions, type RandomSource, times } from '../random-source.ts';

interface Row {
  readonly id: number;
  readonly marks: readonly { readonly turn: number }[];
}

interface Style<Table> {
  create(rows: readonly Row[]): Table;
  rowsOf(table: Table): readonly Row[];
  put(table: Table, row: Row): Table;
}

const mapBy = (keyOf: (id: number) => unknown): Style<Map<unknown, Row>> => ({
  create: (rows) => Map(rows.map((row) => [keyOf(row.id), row])),
  rowsOf(table) {
    const rows: Row[] = [];
    table.every((row) => rows.push(row) > 0);
    return rows;
  },
  put: (table, { id, marks }) => table.setIn([keyOf(id), 'marks'], marks),
});

const OBJECT: Style<Readonly<Record<string, Row>>> = {
  create: (rows) => Object.fromEntries(rows.map((row) => [`row${row.id}`, row])),
  rowsOf: (table) => Object.values(table),
  put: (table, row) => ({ ...structuredClone(table), [`row${row.id}`]: row }),
};

const ARRAY: Style<readonly Row[]> = {
  create: (rows) => rows,
  rowsOf: (table) => table,
  put: (table, row) => table.with(row.id, row),
};

const LIST: Style<List<Row>> = {
  create: (rows) => List(rows),
  rowsOf: (table) => table.toArray(),
  put: (table, row) => table.set(row.id, row),
};

export function tables(random: RandomSource): Spec {
  const size = random.pick(3, 9, 11);
  const owners = processes('owner', size);
  return random.pick(
    () =>
      specOf(
        random,
        size,
        mapBy((id) => `row${size - id}`),
      ),
    () =>
      specOf(
        random,
        size,
        mapBy((id) => owners[size - 1 - id]),
      ),
    () => specOf(random, size, OBJECT),
    () => specOf(random, size, ARRAY),
    () => specOf(random, size, LIST),
  )();
}

function specOf<Table>(
  random: RandomSource,
  size: number,
  { create, rowsOf, put }: Style<Table>,
): Spec {
  type State = { readonly table: Table; readonly turn: number };
  const { below, pick } = random;
  const active = times(3, () => below(size));
  const atom = () => {
    const [id, n] = [pick(...active), below(2)];
    return pick<(state: State) => boolean>(
      ({ table }) => rowsOf(table).some((row) => row.id === id && row.marks[0]?.turn === n),
      ({ table }) => rowsOf(table).filter(({ marks }) => marks.length > 0).length > n,
      ({ turn }) => turn === n,
    );
  };
  const action = (): Action<State> => {
    const guard = allOf(pick(0, 0, 1), atom);
    const change = pick<(row: Row, turn: number) => Row>(
      ({ id }, turn) => ({ id, marks: [{ turn }] }),
      ({ id }) => ({ marks: [{ turn: 0 }], id }),
      ({ id, marks }, turn) => ({ id, marks: marks.filter((mark) => mark.turn !== turn) }),
    );
    return (state) =>
      guard(state, undefined) &&
      rowsOf(state.table)
        .filter(({ id }) => active.includes(id))
        .map((row) => ({ table: put(state.table, change(row, state.turn)) }));
  };
  const actions: Action<State>[] = [action(), ({ turn }) => ({ turn: 1 - turn }), action()];
  const table = create(Array.from({ length: size }, (_, id) => ({ id, marks: [] })));
  const model = system({
    name: 'tables',
    define: () => behaviour<State>({ table, turn: 0 }, asActions(actions)),
  });
  const tiny: TinyModel<SystemSubject<State>> = {
    atom,
    stateAtom: atom,
    specWith: (properties) =>
      spec<SystemSubject<State>, unknown, string>(model, { about: 'a table', properties }),
  };
  return tiny.specWith(safetyProperties(random, tiny));
}
