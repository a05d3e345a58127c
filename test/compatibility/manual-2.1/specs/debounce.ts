// `lateStart: 0`, because the property assumes that the requests arrive together.
import { inEveryOrder, invariant, spec } from 'holds';

class Store {
  saves: string[] = [];
  async save(text: string) { this.saves.push(text); }
}

function editor({ store }: { store: Pick<Store, 'save'> }, { debounces }: { debounces: boolean }) {
  let text = '';
  let timer: ReturnType<typeof setTimeout> | undefined;
  const edit = (letter: string) => async () => {
    text += letter;
    if (debounces) clearTimeout(timer);
    timer = setTimeout(() => store.save(text), 5000);
  };
  return { ann: edit('a'), bob: edit('b') };
}

const model = inEveryOrder({ name: 'debounce', parameters: { debounces: true }, world: { store: new Store() }, tasks: { editor } });

export const debounce = spec(model, {
  about: 'an editor saves five seconds after the last edit',
  faults: { lateStart: 0 },
  properties: [invariant('two edits make one save', ({ store }) => store.saves.length <= 1)],
  variants: { 'saves-each': { set: { debounces: false }, violates: 'two edits make one save' } },
});
