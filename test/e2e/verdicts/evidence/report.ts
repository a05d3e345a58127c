import type { Spec } from '../../../../checker/index.ts';
import type { Diagnostic } from '../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../../unit/commands/cli/fake-io.ts';

/** The output of `holds check`, without its line breaks and alignment. */
export async function textOf(subject: Spec, ...options: readonly string[]): Promise<string> {
  const { out, err } = await run(['check', subject.name, ...options], [subject]);
  return (out + err).replaceAll(/\s+/g, ' ');
}

/** The JSON of `holds check`, with its exit code and the keys of its warnings. */
export async function jsonOf(subject: Spec, ...options: readonly string[]) {
  const { out, code } = await run(['check', subject.name, '--format=json', ...options], [subject]);
  const json = JSON.parse(out);
  const diagnostics: readonly Diagnostic[] = json.diagnostics ?? [];
  const warnings = diagnostics
    .filter(({ severity }) => severity === 'warning')
    .map((warning) => `${warning.code}: ${warning.subject}`);
  return { ...json, code, warnings };
}
