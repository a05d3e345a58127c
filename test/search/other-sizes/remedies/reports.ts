// Runs a check that does not finish, and applies its remedy as a user would.

import { runInThisContext } from 'node:vm';
import { atMost, atMostOverall, messagesInFlight, type Spec } from '../../../../checker/index.ts';
import { run } from '../../../commands/cli/fake-io.ts';

export async function report(one: Spec, states = 400, options: readonly string[] = []) {
  const { out, err } = await run(
    ['check', one.name, '--max-states', `${states}`, ...options],
    [one],
  );
  return out + err;
}

/** The fields that result from pasting code into an object. */
export const paste = (code: string): object =>
  runInThisContext(`(atMost, atMostOverall, messagesInFlight) => ({ ${code} })`)(
    atMost,
    atMostOverall,
    messagesInFlight,
  );

/** The lines to paste after the paragraph that begins with `opening`. */
export function remedyIn(text: string, opening = 'Remedy:') {
  const remedy = new RegExp(`${opening}[^]*?\\n((?: {6}.*\\n)+)`).exec(text)?.[1] ?? text;
  const [code = '', options] = remedy.split(/npm .* -- /);
  return { remedy, code, options: options?.trim().split(' ') };
}

export const unwrap = (text: string) => text.replaceAll(/\s+/g, ' ');
