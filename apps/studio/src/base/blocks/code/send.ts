/** Sends a request whose fields are filled in, and reads its response. */
import { textOfBody } from '@stormglass/core';
import type { Cloud } from './block-cloud.ts';
import { parseWithLongIds } from './long-ids.ts';

export type Sender = (
  url: string,
  request: { method: string; headers: Headers; body: BodyInit | null; stopAt301: boolean },
) => Promise<Response>;

export async function send(
  url: string,
  method: string,
  headers: Headers,
  value: unknown,
  cloud: Pick<Cloud, 'invocation'>,
  sender: Sender = fetch,
): Promise<unknown> {
  // A repeated call has the same key, so that a service can act only once.
  if (!headers.has('idempotency-key')) headers.set('idempotency-key', cloud.invocation.key);
  const body = value === undefined ? null : bodyOf(value, headers);
  // After a 301, fetch would repeat a POST as a GET. That would succeed, although nothing was created.
  const stopAt301 = !/^(?:GET|HEAD|OPTIONS)$/iu.test(method);
  const response = await sender(url, { method, headers, body, stopAt301 });
  const type = response.headers.get('content-type') ?? '';
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = textOfBody(bytes, type, TextDecoder)?.replace(/^\uFEFF/u, '');
  if (!response.ok) {
    const cause = new Error((text ?? new TextDecoder().decode(bytes)).slice(0, 500));
    const address = response.status === 301 ? newAddressOf(response) : undefined;
    const moved = address ? `: it has moved to ${address}. Send the ${method} to that URL` : '';
    const error = new Error(`The service answered ${response.status}${moved}.`, { cause });
    throw Object.assign(error, { code: response.status });
  }
  // The service has acted, so a body that cannot be read is kept as it came.
  if (text === undefined) return bytes;
  try {
    return /json/iu.test(type) ? parseWithLongIds(text) : text;
  } catch {
    return text;
  }
}

function newAddressOf({ headers, url }: Response): string | undefined {
  const location = headers.get('location');
  if (location === null) return undefined;
  return URL.canParse(location, url) ? new URL(location, url).href : location;
}

/** Encodes the value as the header Content-Type says, which is JSON by default. */
function bodyOf(value: unknown, headers: Headers): BodyInit {
  const usual = value instanceof Uint8Array ? 'application/octet-stream' : 'application/json';
  if (!headers.has('content-type')) headers.set('content-type', usual);
  const type = headers.get('content-type')?.toLowerCase() ?? '';
  if (value instanceof Uint8Array) return value.slice();
  if (typeof value === 'string' && /ndjson|jsonl/u.test(type)) return value;
  if (type.includes('json')) return JSON.stringify(value, withoutBytes);
  if (typeof value !== 'object' || value === null) return String(value);
  if (type.includes('urlencoded'))
    return new URLSearchParams(Object.entries(value).flatMap(pairsOf)).toString();
  if (!type.startsWith('multipart/form-data'))
    throw new TypeError(`An object cannot be sent as ${type}.`);
  const form = new FormData();
  for (const [name, member] of Object.entries(value))
    for (const one of [member].flat())
      for (const pair of pairsOf([name, one])) form.append(...pair);
  // fetch then writes the header itself, with the form's boundary.
  headers.delete('content-type');
  return form;
}

/** A form has only texts, so what is nested gets a name such as order[lines][0]. */
function pairsOf([name, value]: [string, unknown]): [string, string][] {
  withoutBytes(name, value);
  if (value === null || value === undefined) return [[name, '']];
  if (typeof value !== 'object') return [[name, String(value)]];
  return Object.entries(value).flatMap(([inner, one]) => pairsOf([`${name}[${inner}]`, one]));
}

function withoutBytes(name: string, value: unknown): unknown {
  if (value instanceof Uint8Array)
    throw new TypeError(`${name} has bytes, which can only be the whole body.`);
  return value;
}
