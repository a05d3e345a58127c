import type { JSX } from 'preact';
import { traceToJson } from '../../render/trace-json.ts';
import type { ExplorerPath } from '../path.ts';
import type { ReplayedPath } from '../replayed-path.ts';
import { traceToSave } from '../trace-of-path.ts';

/** The explorer's button that downloads the user's path, up to the current step, as a trace file for `replay` and `check --from`. */
export function SaveTrace({
  replayed,
  path,
}: {
  replayed: ReplayedPath;
  path: ExplorerPath;
}): JSX.Element {
  const save = () => {
    const trace = traceToSave(replayed, path);
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([traceToJson(trace)], { type: 'application/json' }));
    link.download = `${trace.spec.replaceAll('/', '-')}-step-${trace.steps.length}.json`;
    link.click();
    URL.revokeObjectURL(link.href);
  };
  return (
    <button
      type="button"
      title="Download the steps up to this state. To search from here, pass the file to check --from."
      onClick={save}
    >
      Save trace
    </button>
  );
}
