/**
 * The parts of `node:http` that the server needs. An `import` would read all its exports, and so load
 * Node's `fetch` client, which takes a tenth of the start.
 */
export const { Agent, createServer, request, STATUS_CODES } = process.getBuiltinModule('node:http');
