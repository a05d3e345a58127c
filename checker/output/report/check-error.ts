import { escapeInvisible, escapeInvisibleInLines } from '../../language/values/escape.ts';
import { folded } from './layout.ts';
import type { Paint } from './paint.ts';

/** A spec, a variant or a module that could not be checked. */
export interface CheckError {
  /** The name of the spec; of a module that cannot be loaded, its file. */
  readonly spec: string;
  readonly variant?: string | undefined;
  /** The file of the spec, if it is known. */
  readonly file?: string | undefined;
  /** `limit`: a resource ran out, and nothing is decided; `bug`: Holds itself failed. */
  readonly kind: 'faulty' | 'limit' | 'bug';
  /** Why, and the remedy. */
  readonly message: string;
}

/** Whether a result is missing. */
export const isFault = (result: object): result is CheckError => 'message' in result;

/** The message for standard error. It is wrapped only in a terminal, so that a log has it on one line. */
export const errorText = ({ message }: CheckError, isTerminal: boolean): string =>
  `${isTerminal ? folded(escapeInvisibleInLines(message)).join('\n') : escapeInvisibleInLines(message)}\n`;

/** The lines of the message, indented. */
export const faultLines = ({ message }: CheckError): readonly string[] =>
  folded(escapeInvisibleInLines(message)).map((line) => `    ${line}`);

/** What the report of a check says in place of a result. */
export const faultReport = (fault: CheckError, paint: Paint): string => {
  const name = fault.variant === undefined ? fault.spec : `${fault.spec}, variant ${fault.variant}`;
  const heading = `  ${paint.bold(paint.red('NOT CHECKED'))}  ${paint.bold(escapeInvisible(name))}`;
  return ['', heading, '', ...faultLines(fault), '', ''].join('\n');
};

/** The object that `--format json` prints in place of a result. What readers expect of every result is there: nothing is decided. */
export const jsonFault = ({ spec, variant, message }: CheckError): object => ({
  spec,
  variant: variant ?? null,
  outcome: 'inconclusive',
  violates: null,
  complete: false,
  states: 0,
  transitions: 0,
  seconds: 0,
  properties: [],
  error: message,
});
