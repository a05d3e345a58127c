/** The types of `package-commands.mjs`, which adapts the commands in messages to the user's package manager. */

export function managerOf(userAgent: string | undefined): {
  readonly run: string;
  readonly install: string;
  readonly add: string;
};
