/**
 * Finds the idempotency key of an unsafe request: its header, or the text of a `cloud.invocation.key` of its
 * run.
 */
import { copyOfText, segmentOfId, toBase64Url } from '@stormglass/core';
import { hasDrawnUuid } from '../../protocol/values/drawn-uuids.ts';
import {
  type FetchRequest,
  idempotencyHeaderOf,
  type RequestKey,
} from '../../protocol/values/outbound.ts';
import { otherKeyPathOf } from './call-keys.ts';
import type { Call, LocalAttempt } from './local-attempt.ts';

/** A call's key consists of up to this many characters of its run's id, a hyphen, and a hash. */
const RUN_LENGTH_MAX = 39;
const HASH_LENGTH = 24;
const HASH = /^[\da-v]{24}$/u;
/** A body may list the keys of many calls. This many are enough to distinguish it from another body. */
const KEYS_MAX = 16;
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** A call's key, and its spelling in the request. */
type Found = readonly [key: string, spelling: string];

function* placesOf(text: string, part: string): Generator<number, void> {
  for (let at = text.indexOf(part); at !== -1; at = text.indexOf(part, at + part.length)) yield at;
}

function* keysInText(text: string, prefix: string): Generator<Found, void> {
  for (const at of placesOf(text, prefix)) {
    const key = copyOfText(text.slice(at, at + prefix.length + HASH_LENGTH));
    if (HASH.test(key.slice(prefix.length))) yield [key, key];
  }
}

/** Decodes complete base64 groups into a string with one character per byte. */
const bytesOfBase64 = (base64: string): string =>
  base64.replaceAll(/.{4}/gu, (group) => {
    const bits = Array.from(group).reduce(
      (all, one) => all * 64 + Math.max(0, BASE64.indexOf(one)),
      0,
    );
    return String.fromCodePoint(bits >> 16, (bits >> 8) & 255, bits & 255);
  });

/**
 * Finds keys in base64 data. Base64 encodes three bytes at a time, so a string has three possible encodings,
 * one for each offset within a group.
 */
function* keysInBase64(base64: string, prefix: string): Generator<Found, void> {
  for (const from of [0, 1, 2]) {
    const rest = prefix.slice(from);
    const beginning = toBase64Url(rest.slice(0, rest.length - (rest.length % 3)))
      .replaceAll('-', '+')
      .replaceAll('_', '/');
    for (const at of beginning === '' ? [] : placesOf(base64, beginning)) {
      const groups = Math.ceil((rest.length + HASH_LENGTH) / 3);
      const spelling = copyOfText(base64.slice(at, at + 4 * groups));
      for (const [key] of keysInText(prefix.slice(0, from) + bytesOfBase64(spelling), prefix))
        yield [key, spelling];
    }
  }
}

const firstOf = (found: Iterable<Found>): Found[] => Iterator.from(found).take(KEYS_MAX).toArray();

export function keyOfRequest(
  start: LocalAttempt['start'],
  call: Call,
  request: FetchRequest,
): { readonly key: RequestKey; readonly showsCallKey: boolean } {
  const { firstRun, session, seed } = start;
  const { url, headers, body = '', isBase64Encoded } = request;
  const prefix = `${(firstRun ?? segmentOfId(session.invocation).run).slice(0, RUN_LENGTH_MAX)}-`;
  const inContent = [
    ...firstOf(keysInText(url, prefix)),
    ...firstOf((isBase64Encoded ? keysInBase64 : keysInText)(body, prefix)),
  ];
  const all = [...inContent, ...headers.flatMap(([, value]) => firstOf(keysInText(value, prefix)))];
  const header = idempotencyHeaderOf(request);
  const text = header || [...new Set(all.map(([key]) => key))].join(' ');
  const hasCallKey = firstOf(keysInText(text, prefix)).length > 0;
  const isDrawn = seed !== undefined && hasDrawnUuid(text, seed);
  const spellings = [...new Set(inContent.map(([, spelling]) => spelling))];
  return {
    key: {
      text,
      hasCallKey,
      inContent: spellings,
      idempotencyKeys: call.definition.idempotencyKeys ?? (isDrawn ? 'drawn' : undefined),
      call: call.name,
      retriedIn: call.retriedIn,
      keyPath: otherKeyPathOf(start, call),
    },
    showsCallKey: all.length > 0,
  };
}
