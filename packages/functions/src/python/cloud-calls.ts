/**
 * Turns a Python function's use of `cloud` into a request, by calling the bridge's own `cloud`. So both
 * languages have the same checks, limits and JSON text.
 */
import { isUtf8 } from 'node:buffer';
import type { CloudReply, CloudRequest } from '@stormglass/runtime';
import { makeCloud } from '../javascript/bridge/cloud.ts';
import { decode } from '../javascript/bridge/decode.ts';
import { connectHost } from '../javascript/bridge/host.ts';
import { parseRequest } from '../javascript/calls/cloud-codec.ts';
import type { OutgoingFrame } from './wire.ts';

const json = JSON.stringify;
let made: CloudRequest | undefined;
let placeholderNow: (name: string) => string | undefined = () => undefined;

export function connectBridge(): void {
  connectHost({
    request(_slot, operation, ...values) {
      made = parseRequest(operation, values);
      // The reply goes to Python as text, so the bridge's promise is of no use.
      return undefined;
    },
    placeholder: (name) => placeholderNow(name),
    log: () => false,
    settle: () => undefined,
  });
}

function applied(owner: unknown, method: unknown, values: readonly unknown[]): unknown {
  const isOwn = typeof owner === 'object' && owner !== null && Object.hasOwn(owner, String(method));
  const member: unknown = isOwn ? Reflect.get(owner, String(method)) : undefined;
  if (typeof member !== 'function') throw new TypeError(`cloud has no method ${String(method)}.`);
  return member(...values);
}

function fetchOf(id: number, [method, url, headers, sent]: readonly unknown[]): CloudRequest {
  const given = sent instanceof Uint8Array || sent === null ? sent : decode(json(sent));
  const bytes = given instanceof Uint8Array ? Buffer.from(given) : undefined;
  // The server replaces placeholders only in text.
  const encoding = bytes === undefined || isUtf8(bytes) ? 'utf8' : 'base64';
  const lines = Array.isArray(headers) ? ['', ...headers.flat().map(String)].join('\n') : '';
  const fields = [
    String(method),
    String(url),
    'manual',
    lines,
    bytes?.toString(encoding),
    encoding,
  ];
  return parseRequest('fetch', [id, ...fields]);
}

export type Cloud = ReturnType<typeof makeCloud>;
export const cloudOf = (id: string): Cloud => makeCloud(0, id);

/** Returns the request, or the value of a method that needs none. Throws as `cloud` does in JavaScript. */
export function requestOf(
  cloud: Cloud,
  [ticket, operation, ...values]: readonly unknown[],
  placeholderOf: typeof placeholderNow,
): CloudRequest | { readonly type: 'known'; readonly value: unknown } {
  if (operation === 'fetch') return fetchOf(Number(ticket), values);
  const [method, half] = String(operation).split('-');
  if (method === 'merge' && Array.isArray(values[1]))
    values[1] = applied(cloud.lattice, values[1][0], [values[1][1]]);
  if (method === 'hmac' && !(values[1] instanceof Uint8Array)) values[1] = decode(json(values[1]));
  made = undefined;
  placeholderNow = placeholderOf;
  const value = applied(cloud, method, values);
  if (value instanceof Promise) value.catch(() => undefined);
  const request = made as CloudRequest | undefined;
  if (request === undefined) return { type: 'known', value };
  const isHalf = half === 'validated' && (request.type === 'get' || request.type === 'put');
  return isHalf ? { ...request, isValidated: true } : request;
}

/** A status and its fields, as JSON texts. A value stands in a list, which is empty if it is absent. */
export function replyFields(reply: CloudReply, frame: OutgoingFrame): readonly string[] {
  switch (reply.status) {
    case 'values': {
      const texts = reply.values.map((text, at) => text && frame.value(text, reply.decoded?.[at]));
      return ['"values"', ...texts.map((text) => `[${text ?? ''}]`)];
    }
    case 'message':
      return ['"values"', json([reply.from]), `[${frame.value(reply.message)}]`];
    case 'threw':
      return ['threw', reply.error.message, reply.error.code ?? null, reply.error.name].map((one) =>
        json(one),
      );
    case 'refused':
      return ['refused', reply.failure.detail, reply.failure.type].map((one) => json(one));
    case 'signed':
    case 'fetched': {
      const { outcome } = reply;
      if (outcome.type === 'error') return ['"error"', json(outcome.message), json(outcome.code)];
      if (outcome.type === 'hmac') return ['"values"', json([outcome.hex])];
      const { status, statusText, headers, body, isBase64Encoded } = outcome;
      const text = isBase64Encoded ? frame.value(json({ $bytes: body })) : json(body);
      return ['"response"', json(status), json(statusText), json(headers), text];
    }
    default:
      return ['"values"'];
  }
}
