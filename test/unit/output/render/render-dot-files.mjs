/** Renders the given files with the bundled Graphviz, which prints its warnings on standard error. */

import { renderGraphFromSource } from 'graphviz-cli';

for (const name of process.argv.slice(2)) {
  const svg = await renderGraphFromSource({ name }, { format: 'svg' });
  if (svg.includes('<title>verdict</title>')) console.log(name);
}
