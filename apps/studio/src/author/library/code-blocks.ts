/** The blocks without code. Each is an ordinary function, which becomes a draft when it is first used. */
import type { DagNode, FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import type { CalleeName } from '../../base/document/callees.ts';
import { functionStoreOf, loadFunctions, loadSource } from '../../base/document/function-store.ts';
import { BLOCK_LOOKS, type CodeBlockId } from '../../base/picture/block-look.ts';
import { createFunction, nameErrorOf } from './create-function.ts';

const SOURCES: Readonly<Record<CodeBlockId, string>> = {
  get: `// A new key reads as undefined.
export default (key, cloud) => cloud.get(key)
`,
  put: `// The store gets it when the run commits.
export default async (key, value, cloud) => {
  await cloud.put(key, value)
  return value
}
`,
  add: `// A missing number counts as 0.
export default (number, amount) => {
  const sum = Number(number ?? 0) + Number(amount)
  if (Number.isNaN(sum))
    throw new TypeError(\`Not two numbers: \${JSON.stringify([number, amount])}\`)
  return sum
}
`,
  request: `// A repeated call has the same key, so that a service can act only once.
export default async (url, method, body = undefined, cloud) => {
  const headers = { 'idempotency-key': cloud.invocation.key }
  if (body !== undefined) headers['content-type'] = 'application/json'
  const request = { method, headers, body: JSON.stringify(body) }
  const response = await fetch(url, request)
  const text = await response.text()
  if (!response.ok) {
    const error = new Error(\`The service answered \${response.status}.\`, {
      cause: new Error(text.slice(0, 500)),
    })
    throw Object.assign(error, { code: response.status })
  }
  const type = response.headers.get('content-type') ?? ''
  return type.includes('json') && text !== '' ? JSON.parse(text) : text
}
`,
};

/** The port that is left for a line. */
function portOf(block: CodeBlockId, defaults: DagNode['arguments'] = {}): string | undefined {
  const body = defaults['method'] === 'GET' ? [] : ['body'];
  const ports = { get: ['key'], put: ['value'], add: ['number'], request: ['url', ...body] };
  return ports[block].find((port) => defaults[port] === undefined);
}

async function sourceOf(backend: Backend, name: FunctionName): Promise<string | undefined> {
  const { drafts, details } = functionStoreOf(backend).getState();
  const known = drafts.get(name) ?? details.get(name);
  if (known !== undefined) return known.source;
  const loaded = await loadSource(backend, name);
  return loaded.ok ? loaded.value.source : undefined;
}

/**
 * The callee of a new node, or the reason why there is none. A function that has the block's name and other
 * code stays as it is, and the block takes the next name.
 */
export async function calleeOfBlock(
  backend: Backend,
  block: CodeBlockId,
  defaults: DagNode['arguments'],
): Promise<CalleeName | string> {
  if (functionStoreOf(backend).getState().functions === undefined) await loadFunctions(backend);
  const source = SOURCES[block];
  for (let count = 1; ; count += 1) {
    const name = `${BLOCK_LOOKS[block].function}${count === 1 ? '' : count}`;
    const callee = {
      function: name,
      preset: { id: block, arguments: defaults, port: portOf(block, defaults) },
    };
    if (nameErrorOf(backend, name) === undefined)
      return (await createFunction(backend, name, { source })) ?? callee;
    if ((await sourceOf(backend, name)) === source) return callee;
  }
}
