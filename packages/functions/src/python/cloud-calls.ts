/**
 * Turns a Python function's use of `cloud` into a request, by calling the bridge's own `cloud`. So both
 * languages have the same checks, limits and JSON text.
 */
import type { CloudReply, CloudRequest } from '@stormglass/runtime';
import { makeCloud } from '../javascript/bridge/cloud.ts';
import { isOptions } from '../javascript/bridge/options.ts';
import { decode } from '../javascript/bridge/decode.ts';
import { connectHost, type HostCalls, type Operation } from '../javascript/bridge/host.ts';
import { parseRequest } from '../javascript/calls/cloud-codec.ts';
import type { OutgoingFrame } from './wire.ts';
import { noteData } from '../javascript/bridge/data-objects.ts';

const json = JSON.stringify;

export type Cloud = ReturnType<typeof makeCloud>;
export const cloudOf = (id: string, callOrigin?: string): Cloud => makeCloud(0, id, callOrigin);

/** A request for the executor, or the value of a method that needs none. */
export type Asked = CloudRequest | { readonly type: 'known'; readonly value: unknown };

/** These would run in the worker with a function's values. Python has its own, which send `get` and `put`. */
const NOT_FORWARDED = new Set(['update', 'putIfAbsent', 'log']);

function applied(owner: unknown, method: string, values: readonly unknown[]): unknown {
  const isOwn = typeof owner === 'object' && owner !== null && Object.hasOwn(owner, method);
  const member: unknown = isOwn ? Reflect.get(owner, method) : undefined;
  if (typeof member !== 'function' || NOT_FORWARDED.has(method))
    throw new TypeError(`cloud has no method ${method.slice(0, 50)}.`);
  return member(...values);
}

/** Python says in a further argument which of the values that it passes on are data. */
function dataAmong(method: string, [, values, third, fourth]: readonly unknown[]): unknown[] {
  if (method === 'resume') return fourth === true ? [third] : [];
  if (method !== 'invoke' || !isOptions(values) || !Array.isArray(third)) return [];
  return third.map((name) => values[String(name)] ?? null);
}

/** Makes the two arguments that JSON cannot carry as the bridge takes them. */
function argumentsOf(cloud: Cloud, method: string, given: readonly unknown[]): readonly unknown[] {
  const [first, second] = given;
  for (const value of dataAmong(method, given)) noteData(value, json(value));
  if (method === 'invoke') return [first, second];
  if (method === 'merge' && Array.isArray(second))
    return [first, applied(cloud.lattice, String(second[0]), [second[1]])];
  return method === 'hmac' ? [first, decode(json(second ?? null)), given[2]] : given;
}

const snakeCase = (name: string): string =>
  name.replaceAll(/[A-Z]/gu, (letter) => `_${letter.toLowerCase()}`);

/** The bridge's message with Python's names. */
export const inPythonWords = (message: string): string =>
  message
    .replace(/^cloud\.\w+(?:: (?:ttl|timeout)Ms\b)?/u, snakeCase)
    .replace(', as toISOString() gives it', ', or a datetime')
    .replace('an object with a value', 'a dict with a value');

function operationOf(operation: Operation, isValidated: boolean): Operation {
  // Python waits for each reply, so no read belongs to the one before it.
  if (operation === 'siblings-too') return 'siblings';
  if (operation === 'get' || operation === 'get-too') return isValidated ? 'get-validated' : 'get';
  return operation === 'put' && isValidated ? 'put-validated' : operation;
}

/**
 * Throws as `cloud` does in JavaScript.
 * @param operation a method, or a half of one, such as `get for update`
 */
export function requestOf(
  cloud: Cloud,
  operation: string,
  given: readonly unknown[],
  placeholder: HostCalls['placeholder'],
): Asked {
  const [method = '', whole] = operation.split(' for ');
  const made: CloudRequest[] = [];
  connectHost({
    // The reply goes to Python as text, so the bridge's promise is of no use.
    request: (_slot, asked, _line, ...values) =>
      void made.push(parseRequest(operationOf(asked, whole !== undefined), values)),
    placeholder,
    log: () => false,
    settle: () => undefined,
  });
  try {
    // `get` would take a list of keys.
    if (whole !== undefined && Array.isArray(given[0])) applied(cloud, 'delete', [given[0]]);
    // The second half of an update is a put, which does not have this option.
    const { keepTtl, ...ofPut } = whole === 'update' && isOptions(given[2]) ? given[2] : {};
    const passed = keepTtl === undefined ? given : [given[0], given[1], ofPut];
    const value = applied(cloud, method, argumentsOf(cloud, method, passed));
    if (value instanceof Promise) value.catch(() => undefined);
    const [request] = made;
    if (request?.type === 'put' && keepTtl !== undefined)
      return { ...request, keepTtl: Boolean(keepTtl) };
    return request ?? { type: 'known', value };
  } catch (error) {
    if (whole !== undefined && error instanceof Error)
      error.message = error.message.replace(/^cloud\.\w+/u, () => `cloud.${whole.slice(0, 50)}`);
    throw error;
  }
}

const texts = (...fields: readonly unknown[]): readonly string[] =>
  fields.map((field) => json(field ?? null));

/**
 * A status and its fields, as JSON texts. A value appears in a list, which is empty if the value is absent.
 * An error has the arguments of Python's `CloudError`.
 */
export function replyFields(
  reply: CloudReply,
  frame: OutgoingFrame,
  ticket: number,
): readonly string[] {
  if (reply.status === 'values') {
    const values = reply.values.map((text, at) => text && frame.value(text, reply.decoded?.[at]));
    return ['"values"', ...values.map((text) => `[${text ?? ''}]`)];
  }
  if (reply.status === 'message')
    return ['"values"', json([reply.from]), `[${frame.value(reply.message)}]`];
  if (reply.status === 'threw')
    return texts('error', reply.error.message, reply.error.code, reply.error.name);
  if (reply.status === 'misused') return texts('misused', reply.detail);
  if (reply.status === 'refused')
    return texts('error', reply.failure.detail, reply.failure.type, null, ticket);
  if (reply.status !== 'signed') return texts('values');
  const { outcome } = reply;
  return outcome.type === 'hmac'
    ? texts('values', [outcome.hex])
    : texts('error', outcome.message, outcome.code);
}
