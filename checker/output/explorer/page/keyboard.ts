/** The explorer's keyboard shortcuts, for choosing the next step and for undoing and redoing the steps taken. */

import { useLayoutEffect } from 'preact/hooks';
import { type ExplorerPath, stepTo, withChoice } from '../path.ts';
import type { StateNode } from '../state-node.ts';

/** The keys that move along the trace, each with a function that returns the step to move to. */
const STEPS: Readonly<Record<string, (path: ExplorerPath) => number>> = {
  ArrowLeft: ({ taken }) => taken - 1,
  ArrowRight: ({ taken }) => taken + 1,
  Home: () => 0,
  End: ({ choices }) => choices.length,
};

/** The keys that move the focus along the list of choices. */
const FOCUS_OFFSETS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

/** Handles the arrows, Home, End, and the digits that select a choice. */
export function useKeys(
  path: ExplorerPath,
  node: StateNode,
  navigate: (path: ExplorerPath) => void,
): void {
  // A layout effect runs before the next key event. With `useEffect`, two quick keys would start from the same node.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, ctrlKey, metaKey, altKey } = event;
      if (ctrlKey || metaKey || altKey || belongsToField(event)) return;
      const [next, offset] = [pathAfter(key, path, node), FOCUS_OFFSETS[key]];
      if (next !== undefined) navigate(next);
      else if (offset !== undefined) moveFocus(offset);
      else return;
      event.preventDefault();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  });
}

/** A menu keeps the focus after a choice, so it gets only the keys that move up and down. */
const belongsToField = ({ key, target }: KeyboardEvent): boolean =>
  target instanceof Element &&
  (target.matches('input:not([type])') || (target.matches('select') && key in FOCUS_OFFSETS));

/** Where no step can be redone, `→` takes the first choice, except at the end of a counterexample or a witness. */
function pathAfter(key: string, path: ExplorerPath, node: StateNode): ExplorerPath | undefined {
  const isOpenEnd = path.taken === path.choices.length && path.shows === undefined;
  const choice = node.offered[key === 'ArrowRight' && isOpenEnd ? 0 : Number(key) - 1];
  if (choice !== undefined) return withChoice(path, choice.number);
  const step = STEPS[key]?.(path);
  return step === undefined ? undefined : stepTo(path, step);
}

function moveFocus(offset: number): void {
  const buttons: readonly Element[] = [...document.querySelectorAll('.choices button')];
  const index = document.activeElement === null ? -1 : buttons.indexOf(document.activeElement);
  const next = buttons[index < 0 ? 0 : Math.max(0, Math.min(index + offset, buttons.length - 1))];
  if (next instanceof HTMLElement) next.focus();
}
