/** Draws the image formats that the bundled Graphviz lacks, with the `dot` program of this machine. */

import { spawnSync } from 'node:child_process';

/** The binary image format that a file name asks for, if any. */
export const imageFormatOf = (path: string): string | undefined =>
  /\.(png|pdf|jpe?g|gif)$/i.exec(path)?.[1]?.toLowerCase();

/** @throws Error with the alternatives, if `dot` is missing or fails */
export function renderImage(dot: string, format: string): Uint8Array {
  const { error, status, stdout, stderr } = spawnSync('dot', [`-T${format}`], {
    input: dot,
    maxBuffer: Infinity,
  });
  if (status === 0) return stdout;
  const isMissing = error !== undefined && 'code' in error && error.code === 'ENOENT';
  const problem = isMissing
    ? 'is not on the PATH. Install Graphviz'
    : `failed (${String(stderr ?? '').split('\n', 1)[0] || error?.message || 'no message'}). Check its installation`;
  throw new Error(
    `a .${format} file needs Graphviz's dot program, which ${problem}, or end the name in .svg for an image or in .dot for its source`,
  );
}
