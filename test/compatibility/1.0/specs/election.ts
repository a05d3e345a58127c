import {
  atMostOverall,
  eventLoop,
  firedTimers,
  invariant,
  reachable,
  type Spec,
  spec,
  vocabulary,
} from '../checker/index.ts';

class Voter {
  term: number;
  save: (term: number) => Promise<void>;

  constructor(term: number, save: Voter['save']) {
    this.term = term;
    this.save = save;
  }

  async vote(term: number, savesFirst: boolean) {
    if (term <= this.term) return false;
    if (!savesFirst) this.term = term;
    await this.save(term);
    this.term = Math.max(this.term, term);
    return true;
  }
}

class Candidate {
  term = 0;
  won: number[] = [];

  constructor(ask: (term: number) => Promise<boolean>) {
    setInterval(async () => {
      const term = ++this.term;
      if (await ask(term)) this.won.push(term);
    }, 150);
  }
}

const { mutableRole, protocol } = vocabulary<
  { kind: 'vote'; term: number },
  'voter' | 'candidate'
>();

const voter = (savesFirst: boolean) =>
  mutableRole({
    replay: eventLoop(),
    initial: ({ disk }) => new Voter(disk.read('term') ?? 0, (term) => disk.write('term', term)),
    view: ({ term }) => ({ term }),
    on: { vote: (v, { term }) => v.vote(term, savesFirst) },
  });

const candidate = mutableRole({
  replay: eventLoop(),
  initial: ({ request }) => new Candidate((term) => request('voter', { kind: 'vote', term })),
  view: ({ term, won }) => ({ term, won }),
});

const model = protocol({
  name: 'election',
  parameters: { savesFirst: false },
  roles: ({ savesFirst }) => ({
    voter: { count: 1, role: voter(savesFirst) },
    candidate: { count: 2, role: candidate },
  }),
});

export const election: Spec = spec(model, {
  about: 'two candidates compete for one vote',
  faults: { crash: 1, restart: 1 },
  crashing: ['voter'],
  bounds: { timeouts: atMostOverall(2, firedTimers) },
  properties: [
    invariant('a term has one winner', ({ candidate }) => {
      const terms = [...candidate.values()].flatMap(({ won }) => won);
      return new Set(terms).size === terms.length;
    }),
    reachable('a candidate wins', ({ candidate }) => candidate.some(({ won }) => won.length > 0)),
  ],
  variants: { 'saves-first': { set: { savesFirst: true }, violates: 'a term has one winner' } },
});
