import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { expect, test } from 'vitest';
import { PORT, runOnce, SERVER } from './support.ts';

test('a retry without a pause hangs after few hops, and its trace has the cycle once', async () => {
  let requests = 0;
  const refuse: http.RequestListener = (_, response) => {
    // Without this limit, a fault of the checker would make the test take minutes.
    if (++requests < 1000) response.writeHead(409).end('gap');
  };
  const server = () => void http.createServer(refuse).listen(PORT);
  const save = () => {
    const socket = net.connect(PORT, SERVER);
    const send = () => socket.write('GET / HTTP/1.1\r\nHost: server\r\n\r\n');
    socket.on('data', send);
    send();
    return once(socket, 'saved');
  };
  const { counterexample } = await runOnce({ server, client: () => ({ save }) }, true);
  expect(requests).toBeLessThan(1000);
  expect(counterexample?.text).toMatchInlineSnapshot(`
    "nodes: 4 steps

       1  client  save begins, dials server
       2  client  is connected to server
       3  server  receives GET / from client: sends HTTP 409 ‹gap› to client
       4  client  receives HTTP 409 ‹gap› from server: 818 repetitions of steps 3–4 are not shown
                  sends GET / to server (has not arrived)

    Violated: every task ends
      client.save waits forever for a promise that never settles
      It still fails 10 min after the last request, delay or fault.
      Holds took an exchange of equal messages to be endless, and slowed it down. If it would end by itself, expose its progress in a field.
    "
  `);
});

test('a timer ends a retry loop on time, and the trace goes on after the cycle', async () => {
  const server = () => {
    let answer = 'busy';
    const serve = (socket: net.Socket) => {
      setTimeout(() => {
        answer = 'done';
      }, 120_000);
      socket.on('data', () => socket.write(answer));
    };
    net.createServer(serve).listen(PORT);
  };
  const save = async () => {
    const socket = net.connect(PORT, SERVER);
    do socket.write('save');
    while (String(await once(socket, 'data')) === 'busy');
  };
  const { counterexample } = await runOnce({ server, client: () => ({ save }) }, false);
  expect(counterexample?.text.replace(/\(\S+:\d+\)/, '(FILE)')).toMatchInlineSnapshot(`
    "nodes: 7 steps
      Times are minutes and seconds since the set-up.

       1  0:00     client  save begins, dials server
       2           client  is connected to server
       3           server  receives ‹save› from client: sends ‹busy› to client
       4           client  receives ‹busy› from server: 578 repetitions of steps 3–4 are not shown
       5  2:00     server  a 2 min timer fires (FILE)
       6           server  receives ‹save› from client (step 4): sends ‹done› to client
       7  2:00.01  client  receives ‹done› from server: save returns

    Violated: it is right
      the condition is false
      It still fails 10.5 min after the last request, delay or fault.
      Holds took an exchange of equal messages to be endless, and slowed it down. If it would end by itself, expose its progress in a field.
    "
  `);
});
