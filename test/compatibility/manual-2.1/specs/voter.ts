import { atMostOverall, eventLoop, firedTimers, invariant, spec, vocabulary } from 'holds';

class Voter {
  term: number;
  save: (term: number) => Promise<void>;

  constructor(term: number, save: Voter['save']) {
    this.term = term;
    this.save = save;
  }

  async vote(term: number) {
    if (term <= this.term) return false;
    this.term = term;
    await this.save(term);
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

const { mutableRole, protocol } = vocabulary<{ kind: 'vote'; term: number }, 'voter' | 'candidate'>();

const voter = mutableRole({
  replay: eventLoop(),
  initial: ({ disk }) => new Voter(disk.read('term') ?? 0, (term) => disk.write('term', term)),
  view: ({ term }) => ({ term }),
  on: { vote: (v, { term }) => v.vote(term) },
});

const candidate = mutableRole({
  replay: eventLoop(),
  initial: ({ request }) => new Candidate((term) => request('voter', { kind: 'vote', term })),
  view: ({ term, won }) => ({ term, won }),
});

const roles = () => ({ voter: { count: 1, role: voter }, candidate: { count: 2, role: candidate } });

export const voterSpec = spec(protocol({ name: 'voter', roles }), {
  about: 'two candidates compete for one vote',
  bounds: { timeouts: atMostOverall(2, firedTimers) },
  properties: [
    invariant('a term has one winner', ({ candidate }) => {
      const terms = [...candidate.values()].flatMap(({ won }) => won);
      return new Set(terms).size === terms.length;
    }),
  ],
});
