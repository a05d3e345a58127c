import { expect, test } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { toJUnit } from '../../../../checker/output/ci/junit.ts';
import type { Suite } from '../../../../checker/output/ci/suite.ts';
import { suites } from './suites.ts';

const attributes = (names: string, type: string): string =>
  names
    .split(' ')
    .map((name) => `<xs:attribute name="${name}" type="xs:${type}" use="required"/>`)
    .join('');

const element = (name: string, content: string): string =>
  `<xs:element name="${name}"><xs:complexType${content}</xs:complexType></xs:element>`;

const many = (names: string): string =>
  `<xs:sequence>${names
    .split(' ')
    .map((name) => `<xs:element ref="${name}" minOccurs="0" maxOccurs="unbounded"/>`)
    .join('')}</xs:sequence>`;

const counts =
  attributes('tests failures errors', 'nonNegativeInteger') + attributes('time', 'decimal');

/** What Ant, Jenkins and GitLab read, as far as it is used here. */
const SCHEMA = `<xs:schema xmlns:xs="http://www.w3.org/2001/XMLSchema">${[
  element('testsuites', `>${many('testsuite')}${attributes('name', 'string')}${counts}`),
  element(
    'testsuite',
    `>${many('properties testcase')}${attributes('name', 'string')}${counts}${attributes('skipped', 'nonNegativeInteger')}`,
  ),
  element('properties', `>${many('property')}`),
  element('property', `>${attributes('name value', 'string')}`),
  element('testcase', `>${many('skipped failure')}${attributes('name classname', 'string')}`),
  element('skipped', `>${attributes('message', 'string')}`),
  element('failure', ` mixed="true">${attributes('message type', 'string')}`),
].join('')}</xs:schema>`;

const errorsOf = async (xml: string) =>
  (await validateXML({ xml: [{ fileName: 'junit.xml', contents: xml }], schema: [SCHEMA] })).errors;

test('every committed counterexample is valid', async () => {
  expect(await errorsOf(toJUnit(suites))).toEqual([]);
  expect(await errorsOf('<testsuites name="a"/>')).not.toEqual([]);
});

test('every state of a case, and text that XML cannot contain', async () => {
  const suite: Suite = {
    name: 'room "a" & <b>',
    ...{ verdict: 'VIOLATED', seconds: 0.1234, states: 5, locator: undefined },
    cases: [
      { name: 'holds', state: 'passed', message: '', location: undefined },
      { name: 'is open', state: 'undecided', message: 'too large,\nby far', location: undefined },
      {
        name: 'fails',
        state: 'failed',
        message: 'a\u0000b\ud800 ]]> \u{1f600}',
        location: undefined,
      },
    ],
  };
  const text = toJUnit([suite]);
  expect(await errorsOf(text)).toEqual([]);
  expect(text).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites name="Holds" tests="3" failures="1" errors="0" time="0.123">
    <testsuite name="room &#34;a&#34; &#38; &#60;b&#62;" tests="3" failures="1" errors="0" skipped="1" time="0.123">
    <properties>
    <property name="verdict" value="VIOLATED"/>
    <property name="states" value="5"/>
    </properties>
    <testcase name="holds" classname="room &#34;a&#34; &#38; &#60;b&#62;"/>
    <testcase name="is open" classname="room &#34;a&#34; &#38; &#60;b&#62;">
    <skipped message="too large,&#10;by far"/>
    </testcase>
    <testcase name="fails" classname="room &#34;a&#34; &#38; &#60;b&#62;">
    <failure message="a\\u0000b\\ud800 ]]&#62; 😀" type="expectation">a\\u0000b\\ud800 ]]&#62; 😀</failure>
    </testcase>
    </testsuite>
    </testsuites>
    "
  `);
});

test('a re-executed spec counts executions', () => {
  const xml = toJUnit(suites.slice(0, 1).map((suite) => ({ ...suite, unit: 'execution' })));
  expect(xml).toContain('name="executions"');
  expect(xml).not.toContain('name="states"');
});
