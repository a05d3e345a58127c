// @ts-check
// The format in which the two bundles of a program travel as one string: to threads, child processes and the workers of a queue.

/** @typedef {{ name: string, holds: string, user: string }} Bundles The name is that of the bundle of Holds, and outlasts its versions. */

/** @param {Bundles} bundles */
exports.joinBundles = ({ name, holds, user }) => `// ${holds.length} ${name}\n${holds}\n${user}`;

/**
 * @param {string} script
 * @returns {Bundles}
 */
exports.splitBundles = (script) => {
  const [header, length, name = ''] = /^\/\/ (\d+) (.*)\n/.exec(script) ?? [];
  if (header === undefined) return { name, holds: '', user: script };
  const end = header.length + Number(length);
  return { name, holds: script.slice(header.length, end), user: script.slice(end + 1) };
};
