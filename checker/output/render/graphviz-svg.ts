/** Renders graphs with the bundled Graphviz, and works around its lack of font metrics for non-ASCII characters. */

/** Runs Graphviz on DOT source, and returns SVG. */
export type Graphviz = (dot: string) => Promise<string>;

/** Renders DOT source as SVG. Deterministic, byte for byte. */
export async function dotToSvg(dot: string, graphviz: Graphviz): Promise<string> {
  const characters = [...new Set(dot.match(UNMEASURED))];
  return inPixels(shrinkText(decode(await graphviz(encode(dot, characters)), characters)));
}

/** Graphviz gives the size in points, which a browser enlarges by a third. */
const inPixels = (svg: string): string =>
  svg.replace(/<svg width="(\d+)pt" height="(\d+)pt"/, '<svg width="$1" height="$2"');

/** Graphviz sizes its boxes for Helvetica. The text must also fit in DejaVu Sans, which is wider and often replaces it on Linux. */
const shrinkText = (svg: string): string =>
  svg.replaceAll(/(?<= font-size=")[\d.]+/g, (size) => (0.86 * Number(size)).toFixed(2));

/** The characters that Graphviz has no width for, and `|`, which starts a code. */
const UNMEASURED = /[|\u0080-\u{10ffff}]/gu;

/** The digits of the codes. They are narrow characters, so that a label does not become much wider. */
const DIGITS = 'ijl.,:;!';

/** Replaces the characters that Graphviz cannot measure, and would warn about, by codes. `decode` puts them back. */
const encode = (dot: string, characters: readonly string[]): string =>
  dot.replaceAll(
    UNMEASURED,
    (character) => `|${code(characters.indexOf(character), digitsFor(characters))}`,
  );

function decode(svg: string, characters: readonly string[]): string {
  const codes = new Map(
    characters.map((character, index) => [code(index, digitsFor(characters)), character]),
  );
  const pattern = new RegExp(`\\|([${DIGITS}]{${digitsFor(characters)}})`, 'g');
  return svg.replaceAll(pattern, (text, digits: string) => codes.get(digits) ?? text);
}

const digitsFor = ({ length }: readonly string[]): number =>
  Math.max(1, Math.ceil(Math.log(Math.max(1, length)) / Math.log(DIGITS.length)));

const code = (index: number, length: number): string =>
  index
    .toString(DIGITS.length)
    .padStart(length, '0')
    .replaceAll(/\d/g, (digit) => DIGITS.charAt(Number(digit)));
