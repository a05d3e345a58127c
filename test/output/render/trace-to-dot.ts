import { diagramToDot } from '../../../checker/output/render/diagram-dot.ts';
import { traceToDiagram } from '../../../checker/output/render/trace-diagram.ts';
import type { Trace } from '../../../checker/search/trace/trace.ts';

/** The diagram of a trace as DOT source. */
export const traceToDot = (trace: Trace): string => diagramToDot(traceToDiagram(trace));
