import { expect, test } from 'vitest';
import { dotToSvg } from '../../../../checker/output/render/graphviz-svg.ts';
import { graphviz } from './graphviz.ts';

const svgOf = (dot: string) => dotToSvg(dot, graphviz);

test('many different characters are unchanged', async () => {
  const name = Array.from({ length: 200 }, (_, index) => String.fromCodePoint(0x3b1 + index)).join(
    '',
  );
  const label = `digraph { node [label="${name}"]; a [pos="0,0!"]; }`;
  expect(await svgOf(label)).toContain(`>${name}</text>`);
});

test('invalid Graphviz source is rejected', async () => {
  await expect(svgOf('digraph {')).rejects.toThrow(/syntax error/);
});

test('the size is in pixels', async () => {
  expect(await svgOf('digraph { a }')).toMatch(/<svg width="\d+" height="\d+"/);
});
