// Elsa Studio opens on the middle of a diagram, at full size. This shows a small diagram whole, and a long one from its start.

/**
 * The part of Studio's X6 graph that we use.
 * @typedef {object} Graph
 * @property {HTMLElement} container
 * @property {() => { x: number, y: number, width: number, height: number }} getContentArea
 * @property {(scale: number) => void} zoomTo
 * @property {(x: number, y: number) => void} translate
 */

const designerModule = '/studio/_content/Elsa.Studio.Workflows.Designer/designer.entry.js';
const margin = 20;
const smallestReadableScale = 0.6;

/** @param {Graph} graph */
function fit(graph) {
  const { width, height } = graph.container.getBoundingClientRect();
  const content = graph.getContentArea();
  const wholeScale = Math.min(1, (width - 2 * margin) / content.width, (height - 2 * margin) / content.height);
  const scale = Math.max(smallestReadableScale, wholeScale);
  const left = Math.max(margin, (width - content.width * scale) / 2);
  const top = Math.max(margin, (height - content.height * scale) / 2);
  graph.zoomTo(scale);
  graph.translate(left - content.x * scale, top - content.y * scale);
}

async function fitAll() {
  /** @type {{ graphBindings: Record<string, { graph: Graph }> }} */
  const { graphBindings } = await import(designerModule);
  // Studio centres the diagram in the first frame in which its canvas has a height
  await new Promise(requestAnimationFrame);
  for (const { graph } of Object.values(graphBindings)) fit(graph);
}

new MutationObserver((_, observer) => {
  if (!document.querySelector('.x6-node')?.closest('.graph-container')?.clientHeight) return;
  observer.disconnect();
  void fitAll();
}).observe(document.body, { childList: true, subtree: true, attributeFilter: ['style'] });
