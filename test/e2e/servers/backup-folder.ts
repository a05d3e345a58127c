import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeEach, vi } from 'vitest';
import { offlineEnv } from '../../unit/commands/cli/started.ts';
import { bundled } from './bundled.ts';

/** Gives each test of a file its own temporary folder, in which Holds keeps its copies of the data. */
export function backupFolder() {
  const usual = tmpdir();
  const folder = {
    path: usual,
    backups: () => readdirSync(folder.path).filter((name) => name.startsWith('holds-backup-')),
    /** Resolves to the standard error of a check that gets a signal after this request, once its watchdog has ended too. */
    cutShort(url: string, request: string, signal: string): Promise<string> {
      const env = { ...offlineEnv(), TMPDIR: folder.path };
      return text(
        spawn(process.execPath, [bundled('cut-short'), url, request, signal], { env }).stderr,
      );
    },
  };
  beforeEach(() => {
    folder.path = mkdtempSync(join(usual, 'holds-restoration-'));
    vi.stubEnv('TMPDIR', folder.path);
    return () => {
      vi.unstubAllEnvs();
      rmSync(folder.path, { recursive: true });
    };
  });
  return folder;
}
