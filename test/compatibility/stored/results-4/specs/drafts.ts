import { inEveryOrder, invariant, type Spec, spec } from 'holds';

class Store {
  saves: string[] = [];
  async save(text: string) {
    this.saves.push(text);
  }
}

function editor(store: Pick<Store, 'save'>, debounces: boolean) {
  let text = '';
  let timer: ReturnType<typeof setTimeout> | undefined;
  const edit = (letter: string) => async () => {
    text += letter;
    if (debounces) clearTimeout(timer);
    timer = setTimeout(() => store.save(text), 5000);
  };
  return { ann: edit('a'), bob: edit('b') };
}

const model = inEveryOrder({
  name: 'drafts',
  parameters: { debounces: true },
  world: { store: new Store() },
  tasks: { editor: ({ store }, { debounces }) => editor(store, debounces) },
});

const ONCE = 'two edits make one save';

export const draftsSpec: Spec = spec(model, {
  about: 'a timer, and a property that assumes that requests arrive together',
  properties: [invariant(ONCE, ({ store }) => store.saves.length <= 1)],
  variants: { 'saves-each': { set: { debounces: false }, violates: ONCE } },
});
