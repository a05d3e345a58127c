import { expect, test } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { diagramToSvg } from '../../../../checker/output/render/diagram-svg.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { exclusion } from './traces.ts';

test('a diagram is an XML document with the labels of the trace', async () => {
  const name = 'naïve → 日本語 | 😀 | "so" <it> & \u202e\0 is';
  const property = { ...exclusion.property, name };
  const svg = diagramToSvg(traceToDiagram({ ...exclusion, property }));
  const { errors } = await validateXML({ xml: svg, normalization: 'format' });
  expect(errors).toEqual([]);
  expect(svg).toContain('>at idle → waiting</text>');
  expect(svg).toContain(
    '>Violated: naïve → 日本語 | 😀 | "so" &lt;it&gt; &amp; \\u202e\\u0000 is</text>',
  );
});
