import { inEveryOrder, invariant, reachable, type Spec, spec } from '../checker/index.ts';

class Log {
  records: string[] = [];
  async append(id: string) {
    this.records.push(id);
  }
  async appendIfAbsent(id: string) {
    if (!this.records.includes(id)) this.records.push(id);
  }
}

const model = inEveryOrder({
  name: 'append',
  parameters: { conditional: true },
  world: { log: new Log() },
  tasks: {
    writer: async ({ log }, { conditional }) => {
      const append = (id: string) => (conditional ? log.appendIfAbsent(id) : log.append(id));
      await append('first').catch(() => append('first'));
      await append('second');
    },
  },
});

const ONCE = 'each record is appended once';

export const appendSpec: Spec = spec(model, {
  about: 'a writer appends its records again after a restart',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant(ONCE, ({ log }) => log.records.length <= 2),
    reachable('both records are appended', ({ log }) => log.records.length === 2),
  ],
  variants: {
    'appends-after-a-crash': { set: { conditional: false }, violates: ONCE },
    'appends-after-a-loss': {
      set: { conditional: false, crash: 0, restart: 0, loss: 1 },
      violates: ONCE,
    },
  },
});
