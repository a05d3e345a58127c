// The first edit that a reader of the README tries: a field is not saved, while the spec still names it in `writeOrder` or in a variant.
import { expect, test } from 'vitest';
import { checkIn, copyOfCatalogue, editModel } from './edited-catalogue.ts';

test.each([
  ['raft', "durable: ['term', 'votedFor', 'log']", "durable: ['votedFor', 'log']"],
  ['paxos', "durable: ['promised', 'accepted']", "durable: ['promised']"],
  ['two-phase-commit', "durable: 'everything'", 'durable: []'],
  ['fencing', "durable: 'everything',\n  on:", "durable: ['writer'],\n  on:"],
])(
  'the plain check of %s finds a violation without a durable field',
  async (name, right, wrong) => {
    const project = copyOfCatalogue();
    editModel(project, name, right, wrong);
    expect(await checkIn(project, name)).toMatchObject({ code: 1, outcome: 'violated' });
  },
);
