// When the body of a request stops counting, on connections in memory.
import { createServer } from 'node:http';
import { duplexPair } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { receiveRequest } from './receive-request.ts';

/** Two of these do not have their turn together. */
const BODY = Buffer.alloc(13 * 1024 * 1024);
const HEAD = `POST / HTTP/1.1\r\nHost: a\r\nContent-Length: ${BODY.length}\r\n\r\n`;
const LIMIT = { bytesMax: Infinity, tooLarge: () => expect.unreachable() };

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

async function settle() {
  for (let turns = 0; turns < 20; turns += 1) await turn();
}

/** It answers no request by itself. */
function startServer() {
  const received = [];
  const server = createServer((request, response) => {
    if (request.method === 'POST')
      void receiveRequest(request, response, LIMIT).then(({ ok }) => ok && received.push(response));
  });
  const upload = async (before = '') => {
    const [client, socket] = duplexPair();
    server.emit('connection', socket);
    client.write(before + HEAD);
    client.write(BODY);
    await settle();
    return socket;
  };
  return { received, upload };
}

test('a pipelined body counts no more when its client has hung up', async () => {
  const { received, upload } = startServer();
  const first = await upload('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  const second = await upload();
  expect(received).toHaveLength(1);
  first.destroy();
  await settle();
  expect(received).toHaveLength(2);
  second.destroy();
  await settle();
});

test('a body counts no more when it is answered, although its client does not read', async () => {
  const { received, upload } = startServer();
  const sockets = [await upload(), await upload()];
  expect(received).toHaveLength(1);
  received[0].end(BODY);
  await settle();
  expect(received).toHaveLength(2);
  for (const socket of sockets) socket.destroy();
  await settle();
});
