import { stripVTControlCharacters } from 'node:util';
import { List, Map } from 'immutable';
import { describe, expect, test } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import {
  each,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { typeOf } from '../../output/render/formats/mermaid.ts';
import { graphviz } from '../../output/render/graphviz.ts';
import { run } from './fake-io.ts';

type Message = { readonly kind: string; readonly [field: string]: string };

type Fields = { readonly [field: string]: unknown };

const { role, protocol, step, sendAll } = vocabulary<Message, string>();

/** A spec with a text in every name and value that a model can have. A variant violates its property after two steps. */
function specWith(text: string): Spec {
  const [name, count] = [`role ${text}`, `count ${text}`];
  const rules = rulebook({ [`rule ${text}`]: (isFirst: boolean) => isFirst });
  const model = protocol({
    name: `model ${text}`,
    rules,
    roles: () => ({
      [name]: {
        count: 2,
        role: role<Fields>({
          initial: () => ({ [count]: 0, held: text, map: Map([[text, List([text])]]) }),
          actions: {
            [`act ${text}`]: (own, { peers }) =>
              own[count] === 0 &&
              step(
                { ...own, [count]: 1, held: `new ${text}` },
                sendAll(peers, { kind: `kind ${text}`, [`field ${text}`]: text }),
              ),
          },
          on: { [`kind ${text}`]: (own) => step({ ...own, [count]: 2, got: text }) },
        }),
      },
    }),
  });
  return spec(model, {
    name: `spec ${text}`,
    about: `about ${text}`,
    properties: [
      invariant(
        `property ${text}`,
        each(name, (own) => own[count] !== 2),
      ),
      reachable(`witness ${text}`, () => true),
    ],
    scopes: { [`scope ${text}`]: { loss: 1 } },
  });
}

/** Each would do harm where it is copied as it is. */
const TEXTS: Readonly<Record<string, string>> = {
  'codes of a terminal': '\u001b[31mred\u001b[0m\u001b]0;title\u0007\u009b1m',
  'a command of GitHub': 'a\n::error file=x::boom\r\n##[error]boom ::error::boom',
  'characters that XML cannot contain': 'a\0b\ufffe \ud800 \u{1ffff}',
  'marks for the direction of writing': '\u202eabc\u2066\u200f\u061c',
  'the end of a script': '<!-- <script> </script> </style> ]]> -->',
  'Markdown, Mermaid and Graphviz': '| ``` ` [a](b) &lt; #35; end; %% \\N \\" {c} : $x$',
  'other scripts, patterns and a final backslash': 'Ünï 日本語 😀 עברית e\u0301\u0301 %s $& /* \\',
};

/** What must not reach a reader, besides line breaks. */
const UNSEEN = /(?!\n)[\p{Cc}\p{Cs}\p{Bidi_Control}\p{Noncharacter_Code_Point}]/u;

/** What the parser of XML says about a document. */
const xmlErrors = async (contents: string) =>
  (await validateXML({ xml: [{ fileName: 'a.xml', contents }], normalization: 'format' })).errors;

const FORMATS = 'json text dot itf mermaid shiviz graph junit sarif github summary'.split(' ');

describe.each(Object.entries(TEXTS))('%s', (_, text) => {
  const specs = [specWith(text)];
  const line = ['check', `spec ${text}`];
  const ran = run(
    [...line, ...FORMATS.flatMap((one) => ['--output', `${one}=a.${one}`]), '--report', 'a.html'],
    specs,
  );
  const written = async (format: string) => (await ran).files.get(`a.${format}`) ?? '';
  const counterexample = async (ending: string) => {
    const { files } = await ran;
    return [...files].find(([path]) => path.endsWith(`.${ending}`) && !path.startsWith('a.'));
  };

  test('no output and no file has unseen characters', async () => {
    const { code, out, err, files } = await ran;
    expect(err).toBe('');
    expect(code).toBe(1);
    for (const [name, one] of [...files, ['standard output', out] as const])
      expect(UNSEEN.exec(one)?.[0], name).toBe(undefined);
    expect([...files.keys()]).toHaveLength(FORMATS.length + 4);
    const coloured = await run(line, specs, { isTerminal: true });
    const lines = stripVTControlCharacters(coloured.out).split('\n');
    const named = out.split('\n').filter((one) => /spec|property|receive/.test(one));
    expect(lines).toEqual(expect.arrayContaining(named));
  });

  test('a trace keeps the exact names and values, and replays', async () => {
    const { files } = await ran;
    const [path = '', json = ''] = (await counterexample('json')) ?? [];
    expect(JSON.parse(json)).toMatchObject({
      spec: `spec ${text}`,
      property: { name: `property ${text}` },
    });
    expect((await run(['replay', path], specs, { files })).code).toBe(0);
    expect(JSON.parse(await written('json'))).toMatchObject({ spec: `spec ${text}` });
    const { states } = JSON.parse(await written('itf'));
    expect(states.at(-1)[`role ${text}-1`].map).toEqual({ '#map': [[text, [text]]] });
  });

  test('the parser of each format reads it', async () => {
    const [, svg = ''] = (await counterexample('svg')) ?? [];
    expect(await xmlErrors(svg)).toEqual([]);
    expect(await xmlErrors(await written('junit'))).toEqual([]);
    expect(await xmlErrors(await graphviz(await written('graph')))).toEqual([]);
    expect(await xmlErrors(await graphviz(await written('dot')))).toEqual([]);
    expect(await typeOf(await written('mermaid'))).toBe('sequence');
  });
});
