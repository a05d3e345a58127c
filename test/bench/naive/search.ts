/**
 * The baseline of `--naive`: a breadth-first search with a Set of JSON strings, and without memoisation, freezing, tests or traces. It is
 * bundled in place of `checker/index.ts`, so it runs a model's own functions, and `spec` runs the search. Its arguments are `NAME=NUMBER`.
 */

type Settings = Readonly<Record<string, number>>;
type Result = object | readonly object[] | false | undefined;
type Action = (state: object) => Result;

interface Model {
  readonly parameters: Settings;
  readonly define: (settings: Settings) => ReturnType<typeof behaviour>;
}

export const integer = (initial: number) => initial;
export const system = (model: Model) => model;
export const invariant = (name: string, holds: (state: object) => boolean) => ({ name, holds });

export const behaviour = (initial: object, actions: Record<string, Action | Action[]>) => ({
  initial,
  actions: Object.values(actions).flat(),
});

export const forEach = (
  members: readonly unknown[],
  act: (state: object, member: unknown) => Result,
): Action[] => members.map((member) => (state) => act(state, member));

export function spec(
  model: Model,
  { properties }: { properties: (settings: Settings) => ReturnType<typeof invariant>[] },
): void {
  const given = process.argv.slice(2).map((text) => text.split('='));
  const settings = {
    ...model.parameters,
    ...Object.fromEntries(given.map(([name, value]) => [name, Number(value)])),
  };
  const { initial, actions } = model.define(settings);
  const invariants = properties(settings);
  const seen = new Set([JSON.stringify(initial)]);
  let transitions = 0;
  const visit = (state: object, result: object, found: object[]) => {
    for (const changes of Array.isArray(result) ? result : [result]) {
      transitions++;
      const next = { ...state, ...changes };
      if (seen.size < seen.add(JSON.stringify(next)).size) found.push(next);
    }
  };
  const expand = (state: object, found: object[]) => {
    for (const act of actions) {
      const result = act(state);
      if (result) visit(state, result, found);
    }
  };
  for (let frontier = [initial]; frontier.length > 0; ) {
    const found: object[] = [];
    for (const state of frontier) {
      for (const { name, holds } of invariants)
        if (!holds(state)) throw new Error(`"${name}" is violated`);
      expand(state, found);
    }
    frontier = found;
  }
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const usage = { cpuSeconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: maxRSS / 1024 };
  console.log(JSON.stringify({ states: seen.size, transitions, ...usage }));
}
