/** Runs the jobs that a program's worker thread cannot run itself: rendering a graph with Graphviz, and bundling the explorer's page. */

/**
 * Handles a request from the worker thread, and posts the result or the error to `port`.
 * @param dot a graph to draw
 * @param modules the paths of the models and specs for the explorer's page
 */
export async function handleRequest({ dot, modules, port }) {
  const result = dot === undefined ? bundle(modules) : draw(dot);
  port.postMessage(await result.catch((error) => error));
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
