import { renderGraphFromSource } from 'graphviz-cli';
import type { Graphviz } from '../../../../checker/output/render/graphviz-svg.ts';

/** Runs Graphviz as the main thread does for the commands. */
export const graphviz: Graphviz = (input) =>
  renderGraphFromSource({ input }, { engine: 'neato', format: 'svg' });
