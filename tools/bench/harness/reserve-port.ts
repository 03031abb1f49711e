/**
 * Ports that stay free while a server starts or restarts. One that the system has picked does not: any
 * `listen(0)` or outgoing connection of another test may get it meanwhile.
 */
import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';

/** No system picks a port of this range by itself. */
const FIRST_PORT = 20_000;
const BLOCKS = 3_000;
/** The lock, the port, and the next one, at which `cluster local` opens its endpoints. */
const BLOCK_SIZE = 3;

/** Resolves with `undefined` if the port is taken. */
const listenAt = (port: number): Promise<Server | undefined> =>
  new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });

async function isFree(port: number): Promise<boolean> {
  const probe = await listenAt(port);
  await probe?.[Symbol.asyncDispose]();
  return probe !== undefined;
}

/** No other test gets the port or the next one until this process ends. */
export async function reservePort(): Promise<number> {
  const first = randomInt(BLOCKS);
  for (let tries = 0; tries < BLOCKS; tries += 1) {
    const port = FIRST_PORT + ((first + tries) % BLOCKS) * BLOCK_SIZE + 1;
    const lock = (await listenAt(port - 1))?.unref();
    if (lock !== undefined && (await isFree(port)) && (await isFree(port + 1))) return port;
    lock?.close();
  }
  throw new Error(`No port from ${FIRST_PORT} on is free.`);
}
