// Aborting the signal must cancel the calls that are still waiting. The bug needs a late start.
import { inEveryOrder, invariant, reachable, spec } from 'holds';
import pDebounce from 'p-debounce';

class Api {
  async save(_text: string) {}
}

function editor({ api }: { api: Api }) {
  const controller = new AbortController();
  const { signal } = controller;
  let savedAfterAbort = false;
  const save = async (text: string) => {
    savedAfterAbort ||= signal.aborted;
    await api.save(text);
    return 'saved';
  };
  const saveSoon = pDebounce(save, 200, { signal });
  return {
    first: () => saveSoon('a').catch(() => 'aborted'),
    second: () => saveSoon('ab').catch(() => 'aborted'),
    close: async () => controller.abort(),
    get savedAfterAbort() {
      return savedAfterAbort;
    },
  };
}

export const debounce = spec(
  inEveryOrder({ name: 'p-debounce', world: { api: new Api() }, tasks: { editor } }),
  {
    about: 'two edits and an abort',
    properties: [
      invariant('no save begins after the abort', ({ editor }) => !editor.savedAfterAbort),
      reachable('an edit is aborted', ({ editor }) => editor.second?.result === 'aborted'),
    ],
  },
);
