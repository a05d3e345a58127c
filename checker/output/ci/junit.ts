import { sumOf } from '../../language/collections.ts';
import { acceptKey } from '../../language/spec/accept.ts';
import { escapeInvisibleInLines } from '../../language/values/escape.ts';
import { traceToText } from '../render/trace-text.ts';
import { diagnosticText } from '../report/diagnostics.ts';
import { isFailing, type Suite, type SuiteCase } from './suite.ts';

/**
 * Formats results as JUnit XML for CI servers: a suite for each check, a test case for each property, and the counterexample in each
 * failure.
 */
export function toJUnit(checks: readonly Suite[]): string {
  const suites = checks.map(withStrictCases);
  const all = suites.flatMap(({ cases }) => cases);
  const seconds = sumOf(suites, (suite) => suite.seconds);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${element(
    'testsuites',
    { name: 'Holds', ...counts(all), time: seconds.toFixed(3) },
    suites.map(suiteElement),
  )}`;
}

/**
 * JUnit has no warnings, so those that fail a check (with `--strict`, or by making it UNTESTED) become failed cases, named by their keys in
 * a spec's `accept`.
 */
const withStrictCases = ({ warnings = [], ...suite }: Suite): Suite => ({
  ...suite,
  cases: [
    ...suite.cases,
    ...warnings
      .filter((warning) => isFailing(warning, suite))
      .map(
        (warning): SuiteCase => ({
          name: acceptKey(warning),
          state: 'failed',
          message: diagnosticText(warning),
          location: undefined,
        }),
      ),
  ],
});

const suiteElement = ({ name, verdict, states, unit = 'state', seconds, cases }: Suite): string =>
  element(
    'testsuite',
    { name, ...counts(cases), skipped: cases.filter(isSkipped).length, time: seconds.toFixed(3) },
    [
      element('properties', {}, [
        element('property', { name: 'verdict', value: verdict }),
        element('property', { name: `${unit}s`, value: states }),
      ]),
      ...cases.map((testCase) =>
        element('testcase', { name: testCase.name, classname: name }, problemElements(testCase)),
      ),
    ],
  );

const isSkipped = ({ state }: SuiteCase): boolean => state === 'undecided' || state === 'skipped';

function problemElements(testCase: SuiteCase): readonly string[] {
  const { state, message, trace } = testCase;
  if (state === 'passed') return message ? [element('system-out', {}, escapeXml(message))] : [];
  if (isSkipped(testCase)) return [element('skipped', { message })];
  if (state === 'error') return [element('error', { message, type: 'model' }, escapeXml(message))];
  const text = trace === undefined ? message : traceToText(trace);
  return [
    element('failure', { message, type: trace?.property.kind ?? 'expectation' }, escapeXml(text)),
  ];
}

const counts = (cases: readonly SuiteCase[]) => ({
  tests: cases.length,
  failures: countOf(cases, 'failed'),
  errors: countOf(cases, 'error'),
});

const countOf = (cases: readonly SuiteCase[], state: SuiteCase['state']): number =>
  cases.filter((testCase) => testCase.state === state).length;

/** An XML element on its own lines. @param content child elements, or text that is already escaped */
function element(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  content: readonly string[] | string = [],
): string {
  const start = [
    name,
    ...Object.entries(attributes).map(
      ([key, value]) => `${key}="${escapeAttribute(String(value))}"`,
    ),
  ].join(' ');
  if (content.length === 0) return `<${start}/>\n`;
  return typeof content === 'string'
    ? `<${start}>${content}</${name}>\n`
    : `<${start}>\n${content.join('')}</${name}>\n`;
}

/** Escapes an attribute, in which XML reads a line break as a space unless it is escaped. */
const escapeAttribute = (text: string): string => escapeXml(text).replaceAll('\n', '&#10;');

/** Escapes a string for XML 1.0. */
const escapeXml = (text: string): string =>
  escapeInvisibleInLines(text).replaceAll(
    /[&<>"]/g,
    (character) => `&#${character.charCodeAt(0)};`,
  );
