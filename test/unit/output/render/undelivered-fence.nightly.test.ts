import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { fieldHistories } from '../../../../checker/output/display/default-storyboard.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { executionToText } from '../../../../checker/output/render/trace-text.ts';
import { ledgerFencing } from '../../search/trace/ledger-fencing.ts';
import { findTrace } from '../../search/trace/search.ts';

const trace = findTrace(
  configure(ledgerFencing, { variant: 'reads-do-not-fence' }),
  'an acknowledged entry is kept',
);
const { boxes, lines } = traceToDiagram(trace);

const textsOf = (name: RegExp) =>
  boxes
    .filter((box) => name.test(box.name))
    .map(({ text }) => text.flatMap((paragraph) => paragraph.lines).join(' '));

test('the terminal names the fence that never arrives', () => {
  expect(executionToText(trace)).toMatchInlineSnapshot(`
    "ledger-fencing, variant reads-do-not-fence: 12 steps
      This variant breaks the rule readFences in step 8.

       1  bookie-1   receives fence from recoverer: isFenced false → true
       2  bookie-2   receives add from writer (in flight from the start): hasEntry false → true
       3  writer     receives added from bookie-2: acks + {bookie-2}
       4  bookie-2   receives fence from recoverer (in flight from the start): isFenced false → true
       5  recoverer  receives fenced from bookie-1 (step 1): replies + {bookie-1}
       6  recoverer  receives fenced from bookie-2 (step 4): phase fencing → reading, replies → {}
       7  bookie-1   receives read from recoverer: sends missing to recoverer
       8  bookie-3   receives read from recoverer (step 6): ✗ readFences returns false instead of true
       9  bookie-3   receives add from writer (in flight from the start): hasEntry false → true
      10  writer     receives added from bookie-3: acks + {bookie-3}
      11  recoverer  receives missing from bookie-1 (step 7): replies + {bookie-1}
      12  recoverer  receives missing from bookie-3 (step 8)
                     phase reading → "closed empty", replies → {}
       …  bookie-3   fence from recoverer (sent at the start) has not arrived
       …  bookie-1   add from writer (sent at the start) has not arrived
    "
  `);
});

test('the storyboard and the chart show it', () => {
  expect(textsOf(/^frames_missing_\d_1$/)).toMatchInlineSnapshot(`
    [
      "bookie-3: fence from recoverer (sent at the start) has not arrived",
      "bookie-1: add from writer (sent at the start) has not arrived",
    ]
  `);
  const headers = textsOf(/^lane_/)
    .join()
    .replaceAll(/\s+/g, ' ');
  expect(headers).toContain('sends fence to bookie-3 (has not arrived)');
  expect(headers).toContain('sends add to bookie-1 (has not arrived)');
});

test('the storyboard has a column for the field that the fence would have changed', () => {
  const column = fieldHistories(trace).find(
    ({ owner, field }) => owner === 'bookie-3' && field === 'isFenced',
  );
  expect(new Set(column?.values)).toEqual(new Set([false]));
  expect(textsOf(/^fields_\d+$/).filter((text) => text === 'isFenced')).toHaveLength(3);
});

test('each initial message that arrives starts at its own height, in the colour of its kind', () => {
  const initial = lines.filter(({ name }) => name.startsWith('message_0_'));
  expect(initial).toHaveLength(4);
  expect(new Set(initial.map(({ points }) => points[0]?.y)).size).toBe(4);
  expect(new Set(initial.map(({ colour }) => colour)).size).toBe(2);
});
