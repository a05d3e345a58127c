import { diagramToSvg } from '../../../../checker/output/render/diagram-svg.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';

/** The diagram of a trace, as a check saves it. */
export const traceToSvg = (trace: Trace): string => diagramToSvg(traceToDiagram(trace));
