/** The history of `raft-reads`: the calls of its clients, as operations on one register. */
import { calls, register } from '../checker/index.ts';
import { raftReads } from '../models/raft-reads.ts';

export const raftReadsWithCalls = calls(raftReads, {
  object: register(''),
  clients: {
    server: {
      invoked: (before, { client }, self) =>
        client !== before?.client &&
        ((client === 'reads' && { kind: 'read' }) ||
          (client === 'writes' && { kind: 'write', value: `${self}` })),
      answered(before, { client, answer }) {
        if (client !== 'done') return undefined;
        if (before.client === 'reads') return `${answer ?? ''}`;
        return before.client === 'writes' ? 'ok' : undefined;
      },
    },
  },
});
