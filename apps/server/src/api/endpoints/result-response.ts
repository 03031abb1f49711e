/**
 * Turns the result of a run into an HTTP response.
 */
import { isRecord } from '@stormglass/control';
import {
  headOfResponse,
  mayDescribeResponse,
  plainlySpelled,
  type UnusableResponse,
} from '@stormglass/core';
import { isStudioCookie } from './credentials.ts';
import { END_EVENT, EVENT_STREAM_HEADERS, eventText } from './server-sent-events.ts';

export interface ResultResponse {
  readonly status: number;
  /** By lower-case name. */
  readonly headers: Map<string, string | string[]>;
  readonly body: string | Buffer;
}

const TEXT = 'text/plain; charset=utf-8';
const BYTES = 'application/octet-stream';
const JSON_TYPE = 'application/json; charset=utf-8';

const typed = (type: string, body: string | Buffer): ResultResponse => ({
  status: 200,
  headers: new Map([['content-type', type]]),
  body,
});

function responseOfValue(value: unknown, text = JSON.stringify(value)): ResultResponse {
  if (typeof value === 'string') return typed(TEXT, value);
  const bytes = isRecord(value) && Object.keys(value).length === 1 ? value['$bytes'] : undefined;
  return typeof bytes === 'string'
    ? typed(BYTES, Buffer.from(bytes, 'base64'))
    : typed(JSON_TYPE, text);
}

function describedResponse(
  result: Readonly<Record<string, unknown>>,
  textType: string,
): ResultResponse | UnusableResponse {
  const head = headOfResponse(result);
  if ('fault' in head) return head;
  const { status, headers } = head;
  const { body, isBase64Encoded } = result;
  const cookies = headers.get('set-cookie')?.filter((cookie) => !isStudioCookie(cookie)) ?? [];
  if (cookies.length > 0) headers.set('set-cookie', cookies);
  else headers.delete('set-cookie');
  if (body === undefined || body === null || body === '') return { status, headers, body: '' };
  const content =
    isBase64Encoded === true && typeof body === 'string'
      ? typed(BYTES, Buffer.from(body, 'base64'))
      : typeof body === 'string'
        ? typed(textType, body)
        : responseOfValue(body);
  return { status, headers: new Map([...content.headers, ...headers]), body: content.body };
}

/** @param text the result as JSON text; empty if there is none */
export function responseOfData(text: string): ResultResponse {
  if (text === '') return { status: 204, headers: new Map(), body: '' };
  // Most results are plain JSON, which is sent without being parsed.
  const isPlain = !text.startsWith('"') && !text.startsWith('{"$bytes":');
  return isPlain ? typed(JSON_TYPE, plainlySpelled(text)) : responseOfValue(JSON.parse(text), text);
}

/** Like {@link responseOfData}, unless the result describes a response. */
export function responseOfResult(text: string, textType = TEXT): ResultResponse | UnusableResponse {
  const value: unknown = mayDescribeResponse(text) ? JSON.parse(text) : undefined;
  return isRecord(value) && Object.hasOwn(value, 'statusCode')
    ? describedResponse(value, textType)
    : responseOfData(text);
}

export const responseOfSinks = (text: string): ResultResponse =>
  typed(JSON_TYPE, plainlySpelled(text));

export const responseOfEvents = (values: readonly unknown[]): ResultResponse => ({
  status: 200,
  headers: new Map(Object.entries(EVENT_STREAM_HEADERS)),
  body: values.map((value) => eventText(JSON.stringify(value))).join('') + END_EVENT,
});

/** At an endpoint with `stream`, a generator whose values were not sent leaves them as this result. */
export function responseOfGenerator(text: string): ResultResponse | undefined {
  const result: unknown = text.startsWith('{"streamedEvents":[') ? JSON.parse(text) : undefined;
  const values = isRecord(result) ? result['streamedEvents'] : undefined;
  return Array.isArray(values) ? responseOfEvents(values) : undefined;
}
