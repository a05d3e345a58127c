// The remedy for a server that keeps its data in a file, with synchronous calls.
import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';

function client() {
  const ids: string[] = [];
  const take = () =>
    fetch('http://server.invalid/')
      .then(async (response) => void ids.push(await response.text()))
      .catch(() => {});
  return { ids, first: take, second: take };
}

test.each([
  ['the new id', 1, 'holds'],
  ['the old id', 0, 'violated'],
])(
  'a variable that world resets survives the crash of a server that saves %s',
  async (_, added, outcome) => {
    const files = new Map<string, number>();
    function server() {
      let last = files.get('counter') ?? 0;
      createServer((_, response) => {
        files.set('counter', last + added);
        response.end(`${++last}`);
      }).listen(80);
      return {};
    }
    const model = inEveryOrder({
      name: 'counter',
      network: true,
      world() {
        files.clear();
        return {};
      },
      tasks: { server, client },
    });
    const counter = spec(model, {
      about: 'ids from a counter',
      faults: { crash: 1, restart: 1 },
      crashing: ['server'],
      properties: [
        atEnd(
          'no id is given twice',
          ({ client }) => new Set(client.ids).size === client.ids?.length,
        ),
      ],
    });
    expect((await check(counter)).outcome).toBe(outcome);
  },
);
