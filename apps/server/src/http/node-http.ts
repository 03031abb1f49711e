/**
 * The parts of `node:http` that the server needs. An `import` would read all its exports, and so load
 * Node's `fetch` client, which takes a tenth of the start.
 */
export const { Agent, createServer, request, STATUS_CODES } = process.getBuiltinModule('node:http');

/**
 * Longer than the minute that proxies keep idle connections, so that the proxy is the one to close
 * them.
 */
export const KEEP_ALIVE_MS = 72_000;

/**
 * Connections that the kernel holds until the server accepts them; Linux allows this many by default. One
 * beyond them is tried again by its client only after a second or more.
 */
export const LISTEN_BACKLOG = 4_096;
