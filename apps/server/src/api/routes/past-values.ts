/**
 * Looks up the whole values of a key's versions, in the store or in the history.
 */
import { expiryFactsOf, valueOfKeyPreview } from '@stormglass/contract';
import { type PastState } from '@stormglass/control';
import {
  hasMask,
  type Capsule,
  type EncodedValue,
  etagOf,
  EXPIRY_WRITER,
  type Key,
  siblingsOf,
  valueOf,
} from '@stormglass/core';
import * as z from 'zod';
import type { ServerContext } from './server-context.ts';

type Services = Pick<ServerContext, 'cluster' | 'history'>;

/** A hybrid timestamp has this many steps in a millisecond. */
const TIMESTAMPS_PER_MS = 4_096;

function valuesOf(capsule: Capsule): readonly EncodedValue[] {
  if (capsule.kind === 'register') return siblingsOf(capsule).flatMap(({ value }) => value ?? []);
  const value = valueOf(capsule);
  return value === undefined ? [] : [value];
}

const keptState = z.object({
  value: z.unknown().optional(),
  siblings: z.array(z.object({ value: z.unknown() })).optional(),
});

declare const JSON: typeof globalThis.JSON & { readonly rawJSON: (text: string) => unknown };

/** Numbers keep their text, since Python tells `1.0` from `1`, and has integers of any size. */
const withNumberTexts = (
  _name: string,
  value: unknown,
  context?: { readonly source?: string },
): unknown =>
  typeof value === 'number' && context?.source !== undefined ? JSON.rawJSON(context.source) : value;

async function keptValues(
  { history }: Services,
  key: Key,
  etag: string,
): Promise<readonly EncodedValue[] | undefined> {
  const text = await history.pastValue(key, etag);
  if (text === undefined) return undefined;
  const { value, siblings = [{ value }] } = keptState.parse(JSON.parse(text, withNumberTexts));
  return siblings.map((sibling) => JSON.stringify(sibling.value));
}

/** The values of a version's siblings, if the version is current or the history has kept it. */
export async function valuesOfVersion(
  services: Services,
  key: Key,
  etag: string,
): Promise<readonly EncodedValue[] | undefined> {
  const kept = await keptValues(services, key, etag);
  if (kept !== undefined) return kept;
  const capsule = await services.cluster.gateway.get(key);
  if (capsule !== undefined && etagOf(capsule) === etag) return valuesOf(capsule);
  // It may have been replaced just now.
  await services.cluster.whenLogged();
  return keptValues(services, key, etag);
}

/**
 * The state that a key had throughout a period, apart from the writes of `run`. It takes evidence from both
 * sides, because a write without a trace shows only in the tag that the next write replaces.
 */
export async function stateDuring(
  services: Services,
  key: Key,
  fromMs: number,
  toMs: number,
  run: string,
): Promise<PastState | undefined> {
  const { cluster, history } = services;
  const capsule = await cluster.gateway.get(key);
  await cluster.whenLogged();
  const around = await history.reader()?.mergesAround(key, fromMs);
  if (around === undefined) return undefined;
  const { before, after } = around;
  if (after !== undefined && after.atMs < toMs && after.invocation !== run) return undefined;
  const etag = after === undefined ? capsule && etagOf(capsule) : after.replaces;
  if (etag === undefined)
    return before === undefined || before.siblings === 0 ? { values: [] } : undefined;
  if (after === undefined && capsule !== undefined) {
    const isOlder =
      capsule.kind === 'register' &&
      // The tombstone of an expiry has the timestamp of the value, and its own time as its counter.
      capsule.writes.every(
        ({ writer, timestamp, counter = timestamp }) =>
          (writer === EXPIRY_WRITER ? counter : timestamp) / TIMESTAMPS_PER_MS < fromMs,
      );
    return isOlder || before?.etag === etag
      ? { values: valuesOf(capsule), ...expiryFactsOf(capsule) }
      : undefined;
  }
  if (before?.etag !== etag) return undefined;
  const { siblings = 0, preview, expiresAt } = before;
  if (siblings === 0) return { values: [] };
  const { text } = valueOfKeyPreview({ preview, bytes: -1 });
  const values =
    siblings === 1 && text !== undefined && !hasMask(text)
      ? [text]
      : await keptValues(services, key, etag);
  return values && { values, expiresAt };
}
