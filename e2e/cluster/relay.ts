import { connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';

type Endpoint = { readonly path: string } | { readonly host: string; readonly port: number };

export type Route = readonly [from: Endpoint, to: Endpoint];

/** Passes each connection at `from` on to `to`. A socket file as one end leads into another network namespace. */
export function relay(from: Endpoint, to: Endpoint): Promise<Server> {
  const server = createServer({ noDelay: true }, (socket) => {
    const onward = connect({ ...to, noDelay: true });
    pipeline(socket, onward, socket, () => {
      socket.destroy();
      onward.destroy();
    });
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject).listen(from, () => resolve(server));
  });
}
