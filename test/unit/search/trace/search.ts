import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import { ReferenceSearch } from '../../../../checker/search/reference-engine/search.ts';
import { reasonOf } from '../../../../checker/search/semantics/evaluate-predicate.ts';
import { traceOfExecution } from '../../../../checker/search/trace/build-trace.ts';
import { finalInput } from '../../../../checker/search/trace/replay.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';

/** The trace to the nearest state that shows a property violated or reached, by the reference engine. */
export function findTrace(configuration: Configuration, name: string): Trace {
  const number = configuration.properties.findIndex((one) => one.name === name);
  const property = configuration.properties[number];
  if (property === undefined) throw new RangeError(`no property ${name}`);
  const search = new ReferenceSearch({ ...configuration, properties: [property] });
  for (const _ of search.run()) if (search.discoveries.size > 0) break;
  const run = search.discoveries.get(0);
  if (run === undefined) throw new RangeError(`${name}: nothing shows it`);
  const reason = reasonOf(property, finalInput(run)) ?? '';
  return traceOfExecution(configuration, run, { name, kind: property.kind, reason });
}
