import { vi } from 'vitest';

/** The warnings that a function prints, which do not reach the console. */
export async function warningsOf(run: () => unknown): Promise<readonly string[]> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  try {
    await run();
    return warn.mock.calls.map(([text]) => String(text));
  } finally {
    warn.mockRestore();
  }
}
