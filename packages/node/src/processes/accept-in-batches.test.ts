import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { acceptInBatches } from './accept-in-batches.ts';

const CLOSE_ON_EXEC = 0o2_000_000;

test.runIf(process.platform === 'linux')(
  'connections that wait are accepted in one turn, and are served and counted like any other',
  async () => {
    const server = createServer((request, response) => response.end(request.socket.remoteAddress));
    const batches = acceptInBatches(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const open = (length) =>
      Array.from({ length }, () => connect(server.address().port, '127.0.0.1'));
    const ask = async (client) => {
      client.write('GET / HTTP/1.0\r\n\r\n');
      return (await client.toArray()).join('').split('\r\n').at(-1);
    };
    await Promise.all(open(16).map(ask));
    expect(await batches).toBe(true);
    const accepted = [];
    server.on('connection', (socket) => accepted.push(socket));
    const clients = open(50);
    await once(server, 'connection');
    expect(accepted).toHaveLength(50);
    expect(await promisify(server.getConnections.bind(server))()).toBeGreaterThanOrEqual(50);
    for (const { _handle } of accepted) {
      const [, flags] = /flags:\s*(\d+)/u.exec(
        readFileSync(`/proc/self/fdinfo/${_handle.fd}`, 'utf8'),
      );
      expect(Number.parseInt(flags, 8) & CLOSE_ON_EXEC).toBe(CLOSE_ON_EXEC);
    }
    expect(new Set(await Promise.all(clients.map(ask)))).toEqual(new Set(['127.0.0.1']));
    await once(server.close(), 'close');
  },
);
