import { brokenRules } from '../../../search/trace/phrases.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { type ReadFile, readSources } from './source-locator.ts';

/**
 * Adds the doc comments of the rules that a variant breaks to its trace, so that the diagram can state the correct behaviour.
 * @param file the file of the spec, if known
 */
export function withRuleComments(trace: Trace, file: string | undefined, read: ReadFile): Trace {
  const ruleNames = new Set(trace.steps.flatMap(brokenRules));
  if (file === undefined || ruleNames.size === 0) return trace;
  const comments = readSources(file, read)
    .flatMap(({ text }) => ruleComments(text))
    // The first of each name.
    .filter(({ name }) => ruleNames.delete(name));
  return comments.length === 0 ? trace : { ...trace, rules: comments.map(({ text }) => text) };
}

/** Matches the source of a `rulebook({…})` call. */
const RULEBOOK = /\brulebook\(\{$.*?^\}\)/gms;

/** A comment, and the name of the rule after it. */
const DOCUMENTED_RULE = /\/\*\*((?:(?!\*\/).)*)\*\/\s*(\w+)/gs;

/** The documented rules in a source file: `mayBeCounted: Only entries of …`. Steps show the parameters of a call. */
function ruleComments(source: string): readonly { readonly name: string; readonly text: string }[] {
  const rulebooks = (source.match(RULEBOOK) ?? []).join('\n');
  return Array.from(rulebooks.matchAll(DOCUMENTED_RULE), ([, comment = '', name = '']) => ({
    name,
    text: `${name}: ${comment.replaceAll(/\s+(\* )?/g, ' ').trim()}`,
  }));
}
