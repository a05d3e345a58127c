import { register } from 'holds';
import type { HistoryLine } from 'holds/check';

type Line = { client: string; event: 'began' | 'ended'; command: 'GET' | 'SET'; value?: unknown };

export const object = register<unknown>(null);
export const line = ({ client, event, command, value }: Line) =>
  ({ process: client, type: event === 'began' ? 'invoke' : 'ok', f: command, value });
export const call = ({ f, value }: HistoryLine) => (f === 'GET' ? { kind: 'read' } : { kind: 'write', value });
export const answer = ({ f, value }: HistoryLine) => (f === 'GET' ? (value ?? null) : 'ok');
