/**
 * A private temporary directory for the Unix sockets of one cluster.
 */
import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { createConnection, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '@stormglass/core';

/** `sockaddr_un` has room for 108 bytes with the final zero on Linux, for 104 on macOS. */
const SOCKET_PATH_BYTES_MAX = 103;
/** The part of the path limit that is reserved for a socket's name. */
const SOCKET_NAME_LENGTH_MAX = 32;

const PREFIX = 'stormglass-';
/** Name of the server's socket. A directory is stale if nothing listens there. */
export const SERVER_SOCKET = 'server';
/** A younger directory is never stale, because its server may still be starting. */
const START_MS_MAX = 60_000;

export interface SocketDirectory {
  readonly path: string;
  readonly socketPath: (name: string) => string;
  /** Removes the directory and its contents. */
  readonly remove: () => Promise<void>;
}

/** Whether nobody listens at this path. */
function isDead(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createConnection(path);
    socket.on('connect', () => {
      socket.destroy();
      resolve(false);
    });
    socket.on('error', () => resolve(true));
  });
}

/** Removes the directories that killed servers left behind. */
async function removeDead(parent: string, nowMs: number): Promise<void> {
  for (const name of await readdir(parent)) {
    if (!name.startsWith(PREFIX) || name.length !== `${PREFIX}XXXXXX`.length) continue;
    const path = join(parent, name);
    const { uid, mtimeMs } = await stat(path);
    if (uid !== process.getuid?.() || nowMs - mtimeMs < START_MS_MAX) continue;
    // A user's own folder may match the name, so only directories of sockets are removed.
    const entries = await readdir(path, { withFileTypes: true }).catch(() => []);
    if (entries.length === 0 || !entries.every((entry) => entry.isSocket())) continue;
    if (await isDead(join(path, SERVER_SOCKET))) await rm(path, { recursive: true, force: true });
  }
}

/**
 * Creates the directory with mode 0700 and removes stale ones. Falls back to /tmp if the system's
 * temporary directory has too long a path.
 */
export async function makeSocketDirectory(): Promise<SocketDirectory> {
  const suffixLength = `/${PREFIX}XXXXXX/`.length + SOCKET_NAME_LENGTH_MAX;
  const isShort = Buffer.byteLength(tmpdir()) + suffixLength <= SOCKET_PATH_BYTES_MAX;
  const parent = isShort ? tmpdir() : '/tmp';
  // Another server may be cleaning up concurrently; the next start removes any leftovers.
  await removeDead(parent, Date.now()).catch(() => undefined);
  const path = await mkdtemp(join(parent, PREFIX));
  return {
    path,
    socketPath: (name) => {
      const socketPath = join(path, name);
      assert(
        Buffer.byteLength(socketPath) <= SOCKET_PATH_BYTES_MAX,
        `A socket path of at most ${SOCKET_PATH_BYTES_MAX} bytes, not ${socketPath}`,
      );
      return socketPath;
    },
    remove: () => rm(path, { recursive: true, force: true }),
  };
}

/** Resolves when the socket takes connections. */
export function listenAt(path: string, accept: (socket: Socket) => void): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer(accept);
    server.once('error', reject);
    server.listen(path, () => {
      server.off('error', reject);
      resolve(server);
    });
  });
}
