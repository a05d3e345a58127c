import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';

class Document {
  text = '';
  async save(text: string) {
    this.text = text;
  }
}

function editor({ document }: { document: Pick<Document, 'save'> }) {
  let [text, isDirty] = ['', false];
  let timer: NodeJS.Timeout | undefined;
  async function save() {
    const saved = text;
    await document.save(saved);
    if (text === saved) isDirty = false;
  }
  const edit = (letter: string) => () => {
    [text, isDirty] = [text + letter, true];
    clearTimeout(timer);
    timer = setTimeout(save, 200);
  };
  return {
    ann: edit('a'),
    bob: edit('b'),
    get shown() {
      return isDirty ? null : text;
    },
  };
}

const world = () => ({ document: new Document() });

/** The second edit comes after the first save has begun, that save is slow, and the second one overtakes it. */
export const debouncedSaves = spec(inEveryOrder({ name: 'saves', world, tasks: { editor } }), {
  about: 'two debounced saves overlap',
  properties: [
    invariant('saved means stored', ({ document, editor }) =>
      [undefined, null, '', document.text].includes(editor.shown),
    ),
  ],
});
