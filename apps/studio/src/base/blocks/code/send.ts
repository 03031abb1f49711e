/** Sends a request whose fields are filled in, and reads its response. */
import { textOfBody } from '@stormglass/core';
import type { AnswerRules } from '../../document/forms.ts';
import { parseWithLongIds } from './long-ids.ts';
import { awaitPause, beginPause } from './pauses.ts';
import { refusalIn } from './refusals.ts';
import type { Scope, Sender } from './scope.ts';

export interface FilledRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Headers;
  readonly body: unknown;
}

export interface Answer {
  readonly body: unknown;
  readonly headers: Headers;
  /** The address that has answered, which a redirect changes. */
  readonly url: string;
}

export const isUnsafeMethod = (method: string): boolean => !/^(?:GET|HEAD|OPTIONS)$/iu.test(method);

export async function send(
  request: FilledRequest,
  rules: AnswerRules,
  scope: Scope,
): Promise<Answer> {
  const response = await sendAfterPauses(request, rules, scope);
  const type = response.headers.get('content-type') ?? '';
  const bytes = new Uint8Array(await response.arrayBuffer());
  const text = textOfBody(bytes, type, TextDecoder)?.replace(/^\uFEFF/u, '');
  if (!response.ok) {
    const cause = new Error((text ?? new TextDecoder().decode(bytes)).slice(0, 500));
    const message = `The service answered ${response.status}${adviceOn(response, request.method)}.`;
    throw Object.assign(new Error(message, { cause }), { code: response.status });
  }
  const body = text === undefined ? bytes : valueOfText(text, type);
  const refusal = refusalIn(body, rules);
  if (refusal !== undefined)
    throw Object.assign(new Error(`The service refused: ${refusal}`), { code: 'refused' });
  return { body, headers: response.headers, url: response.redirected ? response.url : request.url };
}

// A service that answers 429 has not acted, so the same request follows the pause.
async function sendAfterPauses(request: FilledRequest, rules: AnswerRules, scope: Scope) {
  const { url, method } = request;
  const { cloud, deadlineMs = Infinity, endsInTime = false } = scope;
  const sender: Sender = scope.sender ?? fetch;
  const headers = new Headers(request.headers);
  // A repeated call has the same key, so that a service can act only once.
  if (!headers.has('idempotency-key')) headers.set('idempotency-key', cloud.invocation.key);
  const body = request.body === undefined ? null : bodyOf(request.body, headers);
  // After a 302, fetch would repeat a POST as a GET. That succeeds, even if nothing was created.
  const stopAt302 = isUnsafeMethod(method) && rules.follows302 !== true;
  // The server then knows that a refusal has not acted, and lets another try ask again.
  const judgeBody = rules.acceptsRefusals !== true;
  const once = scope.hasLastingKeys === true;
  for (let pauses = 0; ; pauses += 1) {
    await awaitPause(url, scope);
    const signal = endsInTime
      ? AbortSignal.timeout(Math.max(1, Math.floor(deadlineMs - performance.now())))
      : null;
    const response = await sender(url, {
      method,
      headers,
      body,
      stopAt302,
      judgeBody,
      once,
      signal,
    });
    if (response.status !== 429) return response;
    beginPause(url, response.headers, pauses, scope);
    await response.arrayBuffer();
  }
}

// The service has acted, so a body that cannot be read is kept as it came.
function valueOfText(text: string, type: string): unknown {
  try {
    return /json/iu.test(type) ? parseWithLongIds(text) : text;
  } catch {
    return text;
  }
}

function adviceOn(response: Response, method: string): string {
  const address = response.status === 302 ? newAddressOf(response) : undefined;
  return address === undefined
    ? ''
    : `, and points to ${address}. Send the ${method} to that URL. If the service answers so after it has acted, tick “Follow a 302”`;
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
