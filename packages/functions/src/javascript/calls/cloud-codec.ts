/**
 * Converts `cloud` requests and replies from and to the strings and numbers that the bridge exchanges.
 */
import {
  assert,
  KEY_PAGE_SIZE_DEFAULT,
  type MergeOperand,
  must,
  type RunAddress,
} from '@stormglass/core';
import type {
  Chunk,
  CloudReply,
  CloudRequest,
  FetchOutcome,
  FetchRequest,
} from '@stormglass/runtime';
import type { DirectReply, Operation } from '../bridge/host.ts';

function asText(value: unknown): string {
  assert(typeof value === 'string', 'the bridge sends a text here');
  return value;
}

function asNumber(value: unknown): number {
  assert(typeof value === 'number', 'the bridge sends a number here');
  return value;
}

function pairs(texts: readonly string[]): (readonly [string, string])[] {
  const fields: (readonly [string, string])[] = [];
  for (let index = 0; index < texts.length; index += 2) {
    fields.push([must(texts[index], 'a name'), must(texts[index + 1], 'every name has a value')]);
  }
  return fields;
}

const runOf = ([run, dag]: readonly unknown[]): string | RunAddress =>
  dag === '' ? asText(run) : { dag: asText(dag), name: asText(run).toWellFormed() };

const operandParsers: Readonly<
  Record<MergeOperand['kind'], (content: readonly unknown[]) => MergeOperand>
> = {
  counter: ([add]) => ({ kind: 'counter', add: asNumber(add) }),
  max: ([max]) => ({ kind: 'max', max: asNumber(max) }),
  set: (content) => ({ kind: 'set', elements: content.map(asText) }),
  map: (content) => ({ kind: 'map', fields: pairs(content.map(asText)) }),
};

const isOperandKind = (kind: unknown): kind is MergeOperand['kind'] =>
  typeof kind === 'string' && Object.hasOwn(operandParsers, kind);

function parseOperand(kind: unknown, content: readonly unknown[]): MergeOperand {
  assert(isOperandKind(kind), 'the bridge sends only known kinds of lattice');
  return operandParsers[kind](content);
}

/** The headers cross as one text, a name or a value a line, since neither can have a line break. */
function parseFetch([
  method,
  url,
  options,
  headers,
  body,
  encoding,
]: readonly unknown[]): FetchRequest {
  const [redirect, ...flags] = asText(options).split(' ');
  const lines = asText(headers).split('\n').slice(1);
  return {
    method: asText(method),
    url: asText(url),
    headers: pairs(lines).map(([name, value]) => [name, value]),
    body: body === undefined ? undefined : asText(body),
    isBase64Encoded: encoding === 'base64',
    redirect: redirect === 'manual' || redirect === 'error' ? redirect : 'follow',
    ...(flags.includes('stopAt302') && { stopAt302: true }),
    ...(flags.includes('judgeBody') && { judgeBody: true }),
    ...(flags.includes('once') && { once: true }),
  };
}

function fetchedTexts(outcome: FetchOutcome): [string, ...string[]] {
  if (outcome.type === 'error') return ['error', outcome.code, outcome.message];
  const { body, ...head } = outcome;
  return ['response', JSON.stringify(head), body];
}

function parseChunk([kind, text]: readonly unknown[]): Chunk {
  if (kind === 'open') return { kind, response: text === undefined ? text : asText(text) };
  if (kind === 'event') return { kind, value: asText(text) };
  if (kind === 'bytes') return { kind, base64: asText(text) };
  if (kind === 'drain') return { kind };
  return kind === 'response' ? { kind, response: asText(text) } : { kind: 'hang-up' };
}

function parsePut([key, value, ttlMs]: readonly unknown[]): Extract<CloudRequest, { type: 'put' }> {
  const put = { type: 'put', key: asText(key), value: asText(value) } as const;
  return ttlMs === undefined ? put : { ...put, ttlMs: asNumber(ttlMs) };
}

export function parseRequest(type: Operation, values: readonly unknown[]): CloudRequest {
  switch (type) {
    case 'get':
    case 'watch':
      return { type, keys: values.map(asText) };
    case 'get-too':
      return { type: 'get', keys: values.map(asText), isWithPrevious: true };
    case 'get-shared':
      return { type: 'get', keys: values.map(asText), isShared: true };
    case 'get-validated':
      return { type: 'get', keys: [asText(values[0])], isValidated: true };
    case 'get-expiry':
      return { type: 'get', keys: [asText(values[0])], isOfExpiry: true };
    case 'siblings-too':
      return { type: 'siblings', key: asText(values[0]), isWithPrevious: true };
    case 'siblings':
    case 'delete':
      return { type, key: asText(values[0]) };
    case 'list':
      return {
        type,
        prefix: asText(values[0]),
        after: values[1] === '' ? undefined : asText(values[1]),
        limit: asNumber(values[2] ?? KEY_PAGE_SIZE_DEFAULT),
      };
    case 'query':
    case 'count':
      return { type, options: asText(values[0]) };
    case 'put':
      return parsePut(values);
    case 'put-validated':
      return {
        ...parsePut(values),
        isValidated: true,
        ...(values[3] !== undefined && { keepTtl: values[3] === 'true' }),
      };
    case 'merge':
      return {
        type,
        key: asText(values[0]),
        operand: parseOperand(values[1], values.slice(2)),
      };
    case 'merge-many': {
      const content: unknown = JSON.parse(asText(values[2]));
      assert(Array.isArray(content), 'the bridge sends an array here');
      return { type: 'merge', key: asText(values[0]), operand: parseOperand(values[1], content) };
    }
    case 'flush':
    case 'commit':
      return { type };
    case 'invoke':
      return { type, name: asText(values[0]), values: new Map(pairs(values.slice(1).map(asText))) };
    case 'start': {
      const [at = '', name = '', ...named] = values.map(asText);
      return { type, name, values: new Map(pairs(named)), ...(at !== '' && { at }) };
    }
    case 'resume':
      return { type, run: runOf(values), node: asText(values[2]), value: asText(values[3]) };
    case 'cancel':
      return { type, run: runOf(values), ...(values[2] !== '' && { takesFailed: true }) };
    case 'resumeUrl':
      return { type, node: asText(values[0]) };
    case 'sleep':
      return { type, delayMs: asNumber(values[0]) };
    case 'send':
      return { type, to: asText(values[0]), message: asText(values[1]) };
    case 'fetch':
      return {
        type,
        id: asNumber(values[0]),
        request: parseFetch(values.slice(1)),
        streams: true,
        ...(values[7] === 'key' && { hasReadKey: true }),
      };
    case 'read':
      return { type, id: asNumber(values[0]), what: values[1] === 'whole' ? 'whole' : 'part' };
    case 'chunk':
      return { type, chunk: parseChunk(values) };
    case 'hmac':
      return {
        type,
        secret: asText(values[0]),
        text: asText(values[1]),
        ...(values[2] === 'base64' && { isBase64Encoded: true }),
        ...(values[3] !== undefined && { options: asText(values[3]) }),
      };
    case 'abort':
      return { type, id: asNumber(values[0]) };
    case 'recv':
      return { type, timeoutMs: values[0] === undefined ? undefined : asNumber(values[0]) };
    default:
      throw new Error(`The bridge knows no operation ${String(type satisfies never)}.`);
  }
}

/** A tag and its texts, as {@link DirectReply} describes. */
export function replyTexts(reply: CloudReply): [string, ...(string | undefined)[]] {
  switch (reply.status) {
    case 'values':
      return ['values', ...reply.values];
    case 'message':
      return ['message', reply.from, reply.message];
    case 'signed':
      return reply.outcome.type === 'hmac'
        ? ['hmac', reply.outcome.hex]
        : ['error', reply.outcome.code, reply.outcome.message];
    case 'fetched':
      return fetchedTexts(reply.outcome);
    case 'threw':
      return ['threw', reply.error.name, reply.error.message, reply.error.code];
    case 'misused':
      return ['misused', reply.detail];
    case 'refused':
      return ['refused', reply.failure.type, reply.failure.detail];
    default:
      return ['done'];
  }
}

/** Encodes a synchronous reply. A single value crosses as a plain string, at half the cost of an array. */
export function directReply(reply: CloudReply): DirectReply {
  if (reply.status === 'values' && reply.values.length === 1) return reply.values[0];
  if (reply.status === 'done' || reply.status === 'none') return undefined;
  return replyTexts(reply);
}
