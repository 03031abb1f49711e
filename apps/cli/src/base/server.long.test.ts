import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { Server } from './server.mjs';

test('a connection that breaks is told apart from a server that is not there', async () => {
  const dying = createServer(({ socket }) => socket.destroy()).listen(0, '127.0.0.1');
  await once(dying, 'listening');
  const server = new Server({ url: `http://127.0.0.1:${dying.address().port}` }, {});
  const invoke = () => server.send('POST', '/dags/import/invocations', '{}');
  await expect(invoke()).rejects.toThrow('may have taken effect');
  await once(dying.close(), 'close');
  await expect(invoke()).rejects.toThrow('Start one');
});

test('a request after a refused file does not wait behind the bytes that a proxy left unread', async () => {
  const written = Promise.withResolvers();
  const sockets = new Set();
  const answer = async (request, response) => {
    sockets.add(request.socket);
    if (request.method === 'GET') return response.end('{}');
    await Promise.all([once(request, 'readable'), written.promise]);
    request.read(1);
    return response.writeHead(413).end('<h1>Too large</h1>');
  };
  const proxy = createServer((request, response) => void answer(request, response));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const server = new Server({ url: `http://127.0.0.1:${proxy.address().port}` }, {});
  async function* file() {
    for (let piece = 0; piece < 4; piece++) yield Buffer.alloc(2 ** 17);
    written.resolve();
  }
  try {
    await expect(server.send('PUT', '/blobs/a', file())).rejects.toThrow('A proxy limits the size');
    expect(await server.get('/functions')).toEqual({});
    expect(sockets.size).toBe(2);
  } finally {
    proxy.close().closeAllConnections();
  }
});
