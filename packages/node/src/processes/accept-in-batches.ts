/**
 * Node accepts one connection in each turn of its event loop. Under load, new connections would wait in the
 * kernel for many seconds, where no limit sees them, and a health probe would wait behind them all. So on
 * Linux, each connection that Node accepts makes the server take the others that wait, through the C library.
 */
import { type Server, Socket } from 'node:net';

/** A server that has had fewer connections does not pay for loading the binding. */
const CONNECTIONS_MIN = 16;
const BATCH_MAX = 128;
/** `SOCK_CLOEXEC`: no worker process may inherit a client's connection. */
const CLOSE_ON_EXEC = 0o2_000_000;

type Accept = (listener: number) => number;

/** The fields by which Node's own `accept` finds the socket, and counts what `close` waits for. */
interface Internals {
  readonly _handle?: { readonly fd: number } | null;
  _connections?: number;
}

async function loadAccept(): Promise<Accept> {
  const library = (await import('koffi')).load(null);
  const accept4 = library.func('int accept4(int socket, void *address, void *length, int flags)');
  return (listener) => Number(accept4(listener, null, null, CLOSE_ON_EXEC));
}

function acceptWaiting(server: Server & Internals, accept: Accept): void {
  for (let count = 0; count < BATCH_MAX; count += 1) {
    // An error other than an empty queue meets Node's own next `accept` too, which reports it.
    const fd = accept(server['_handle']?.fd ?? -1);
    if (fd < 0) return;
    const socket = new Socket({ fd, allowHalfOpen: true, readable: true, writable: true });
    server['_connections'] = (server['_connections'] ?? 0) + 1;
    server.emit('connection', Object.assign(socket.setNoDelay(true), { server, _server: server }));
  }
}

/**
 * For an HTTP server. Resolves with whether batches have begun; without the binding, Node continues as it
 * does.
 */
export async function acceptInBatches(server: Server): Promise<boolean> {
  if (process.platform !== 'linux') return false;
  let connections = 0;
  await new Promise<void>((resolve) => {
    server.on('connection', () => {
      connections += 1;
      if (connections === CONNECTIONS_MIN) resolve();
    });
  });
  const accept = await loadAccept().catch(() => undefined);
  if (accept === undefined) return false;
  let isAccepting = false;
  server.on('connection', () => {
    if (isAccepting) return;
    isAccepting = true;
    try {
      acceptWaiting(server, accept);
    } finally {
      isAccepting = false;
    }
  });
  return true;
}
