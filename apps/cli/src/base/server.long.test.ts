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
