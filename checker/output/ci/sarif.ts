import { CODES, type FindingCode } from '../../language/findings/codes.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { hashOf } from '../../language/values/hash.ts';
import { descriptionOf } from '../../search/semantics/transition-text.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { displayStepsOf } from '../display/display-steps.ts';
import { briefLinesOf } from '../display/step-lines.ts';
import type { FileLocation, SourceLocator } from '../render/formats/source-locator.ts';
import { numberingNote } from '../render/heading.ts';
import { withKeyedRows } from '../render/statements/rows.ts';
import { commandLine, shellQuote } from '../report/command-line.ts';
import {
  hasFailed,
  isFailing,
  noticesOf,
  type Suite,
  type SuiteCase,
  warningLocation,
} from './suite.ts';

/** GitHub keeps no more locations of a code flow. */
const MAX_STEPS = 1000;

/** GitHub rejects a whole file in which the id of a rule is longer. */
const MAX_ID_LENGTH = 255;

/**
 * Formats failures as SARIF, for GitHub code scanning. Each is located at its property, and has a code flow through the handlers that its
 * counterexample runs. Warnings follow, under their diagnostic codes.
 */
export function toSarif(suites: readonly Suite[]): string {
  const failures = suites.flatMap((suite) =>
    suite.cases.filter(hasFailed).map((testCase) => ({ suite, testCase })),
  );
  const codes = new Set(suites.flatMap(({ warnings = [] }) => warnings.map(({ code }) => code)));
  const notes = suites.flatMap((suite) =>
    [...(suite.notes ?? []), ...noticesOf(suite).map(({ name }) => name)].map((note) => ({
      level: 'note',
      message: { text: escapeInvisible(`${suite.name}: ${note}`) },
    })),
  );
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'Holds',
            rules: [
              ...failures.map(({ suite, testCase }) => ruleOf(suite, testCase)),
              ...Array.from(codes, ruleOfCode),
            ],
          },
        },
        ...(notes.length > 0 && {
          invocations: [{ executionSuccessful: true, toolExecutionNotifications: notes }],
        }),
        results: [
          ...failures.map(({ suite, testCase }) => resultOf(suite, testCase)),
          ...suites.flatMap(warningResults),
        ],
      },
    ],
  };
  return `${JSON.stringify(log, null, 2)}\n`;
}

const titleOf = (suite: Suite, { name }: SuiteCase): string => `${suite.name}: ${name}`;

/** The title of a failure. One that is too long is truncated, and a hash keeps it apart from others with the same beginning. */
function idOf(suite: Suite, testCase: SuiteCase): string {
  const title = titleOf(suite, testCase);
  if (title.length <= MAX_ID_LENGTH) return title;
  const ending = `… ${hashOf(title).toString(16)}`;
  // The cut must not split a surrogate pair.
  return title.slice(0, MAX_ID_LENGTH - ending.length).replace(/\p{Surrogate}$/u, '') + ending;
}

function ruleOf(suite: Suite, testCase: SuiteCase): object {
  const text = titleOf(suite, testCase);
  const [spec, variant] = suite.name.split(/ (.*)/);
  const {
    command = commandLine(
      'check',
      spec && shellQuote(spec),
      variant && `--variant ${shellQuote(variant)}`,
    ),
  } = suite;
  return {
    id: idOf(suite, testCase),
    shortDescription: { text },
    fullDescription: { text: `${text}.` },
    help: { text: `To reproduce: ${command}` },
  };
}

const resultOf = (suite: Suite, testCase: SuiteCase): object => ({
  ruleId: idOf(suite, testCase),
  level: 'error',
  message: { text: testCase.message },
  locations: testCase.location === undefined ? [] : [locationOf(testCase.location)],
  ...(suite.locator !== undefined &&
    testCase.trace !== undefined &&
    testCase.trace.steps.length > 0 && { codeFlows: [codeFlowOf(testCase.trace, suite.locator)] }),
});

const ruleOfCode = (code: FindingCode): object => ({
  id: code,
  shortDescription: { text: CODES[code].title },
  fullDescription: { text: `${CODES[code].title}.` },
  help: {
    text: `See "${code}" in docs/reference/warnings-and-their-codes.md of the holds package.`,
  },
});

const warningResults = ({ warnings = [], ...suite }: Suite): readonly object[] =>
  warnings.map((warning) => {
    const location = warningLocation(warning);
    return {
      ruleId: warning.code,
      level: isFailing(warning, suite) ? 'error' : 'warning',
      message: { text: escapeInvisible(`${suite.name}: ${warning.message}`) },
      locations: location === undefined ? [] : [locationOf(location)],
    };
  });

/** The code flow of a trace, limited to its last steps. */
const codeFlowOf = (trace: Trace, locator: SourceLocator): object => ({
  ...(trace.adversary && { message: { text: numberingNote(trace) } }),
  threadFlows: [
    {
      locations: displayStepsOf(withKeyedRows(trace))
        .slice(-MAX_STEPS)
        .map((step) => {
          const { number } = step;
          const { transition } = trace.steps[number - 1]!;
          const effects = briefLinesOf(step).map(({ text }) => `\n${escapeInvisible(text)}`);
          const text = `${number}. ${escapeInvisible(descriptionOf(transition))}${effects.join('')}`;
          return { location: { ...locationOf(locator.ofStep(transition)), message: { text } } };
        }),
    },
  ],
});

const locationOf = ({ file, line }: FileLocation): object => ({
  physicalLocation: {
    artifactLocation: { uri: encodeURI(file) },
    region: { startLine: line ?? 1 },
  },
});
