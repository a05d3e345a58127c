/** Runs the jobs that a program's worker thread cannot run itself: rendering a graph with Graphviz, and those that need the bundler. */

import { fileURLToPath } from 'node:url';

/**
 * Handles a request from the worker thread, and posts the result or the error to `port`.
 * @param dot a graph to draw
 * @param modules the paths of the models and specs for the explorer's page
 * @param program the URL of a program whose sources are to be listed
 */
export async function handleRequest({ dot, modules, program, port }) {
  const run = () => {
    if (program !== undefined) return listSources(program);
    return dot === undefined ? bundle(modules) : draw(dot);
  };
  port.postMessage(await run().catch((error) => error));
}

async function listSources(program) {
  const { findSpecSources } = await import('./find-spec-sources.mjs');
  return findSpecSources(fileURLToPath(program));
}

/** Settles when the last drawing has finished. */
let lastDrawing = Promise.resolve();

/** Draws one graph at a time, because Graphviz fails if it is loaded twice at once. */
function draw(input) {
  const drawing = lastDrawing.then(async () => {
    const { renderGraphFromSource } = await import('graphviz-cli');
    return renderGraphFromSource({ input }, { engine: 'neato', format: 'svg' });
  });
  lastDrawing = drawing.catch(() => {});
  return drawing;
}

async function bundle(modules) {
  const { bundleForBrowser } = await import('./browser-script.mjs');
  return bundleForBrowser(modules);
}
