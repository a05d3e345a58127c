/** Draws the image formats that the bundled Graphviz lacks, with the `dot` program of this machine. */

import { spawnSync } from 'node:child_process';

/** It includes formats that `dot` may lack, so that such a file is rejected rather than filled with text. */
const IMAGE =
  /\.(svgz?|a?png|pdf|jpe?g|jpe|jfif|jp2|jxl|gif|webp|avif|hei[cf]|w?bmp|tiff?|ico|e?ps|[ew]mf|psd|tga|exr|p[bgnp]m|x[bp]m)$/i;

/** The image format that a file name asks for, if any. */
export const imageFormatOf = (path: string): string | undefined =>
  IMAGE.exec(path)?.[1]?.toLowerCase();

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
