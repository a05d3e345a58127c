// `crashing`, `partitioning`, `pausing` and `silentBreaks` on a network, and a spec that is exported inside an object.
import { createServer } from 'node:http';
import { atEnd, inEveryOrder, spec } from 'holds';

const model = inEveryOrder({
  name: 'restricted-faults',
  network: { silentBreaks: false },
  tasks: {
    server() {
      const paths: unknown[] = [];
      createServer(({ url }, response) => response.end(`${paths.push(url)}`)).listen(80);
      return { paths };
    },
    client: () => ({ greet: () => fetch('http://server.invalid/hello').then(({ ok }) => ok, () => false) }),
  },
});

export const specs = {
  restricted: spec(model, {
    about: 'a request without a retry arrives at most once',
    crashing: ['client'],
    partitioning: ['client'],
    pausing: ['server'],
    scopes: {
      crash: { crash: 1, preemptions: 0 },
      partition: { partition: 1, preemptions: 0 },
      pause: { pause: 1, preemptions: 0 },
    },
    properties: [atEnd('one request at most', ({ server }) => (server.paths?.length ?? 0) <= 1)],
  }),
};
