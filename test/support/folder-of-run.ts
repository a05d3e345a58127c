/** Provides a temporary folder for a whole run. Vitest ends its workers with a signal, so they cannot remove their own files on exit. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    folderOfRun: string;
  }
}

export function setup(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'holds-'));
  project.provide('folderOfRun', folder);
  return () => rmSync(folder, { recursive: true });
}
