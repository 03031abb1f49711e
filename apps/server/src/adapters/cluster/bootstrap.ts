/**
 * The records that a generation's first machine gives to those that join it: the eras, the secret of session
 * tokens, and the watermark. They are records of stores that only their holder may read.
 */
import { type Bootstrap, memoryStore, type Store } from '@stormglass/runtime';
import type { Logger } from 'pino';
import * as z from 'zod';
import { latestWatermark, watermarkEntry } from '../../data/time-watermark.ts';
import { ERA_PREFIX, Eras } from './eras.ts';
import {
  placeholderKeyOf,
  SECRET_KEY,
  SECRET_REPLACED,
  SessionTokenSigner,
} from './session-token-signer.ts';
import { must } from '@stormglass/core';

const sharedRecords = z.array(z.tuple([z.string(), z.base64()]));

export async function bootstrapGeneration(
  store: Store,
  generation: number,
  { nowMs, watermarkMs }: { readonly nowMs: number; readonly watermarkMs: number },
  logger: Logger,
): Promise<Bootstrap> {
  const eras = await Eras.load(store, generation, Math.max(nowMs, watermarkMs));
  await eras.endLast(watermarkMs);
  const era = await eras.begin(nowMs, { isTimed: true });
  await SessionTokenSigner.open(store, eras, () => logger.error(SECRET_REPLACED));
  const found = await Promise.all(
    [ERA_PREFIX, SECRET_KEY].map((prefix) =>
      store.scan({ prefix, limit: Number.MAX_SAFE_INTEGER }),
    ),
  );
  const records = [...found.flat(), watermarkEntry(watermarkMs)].map(({ key, bytes }) => [
    key,
    Buffer.from(bytes).toString('base64'),
  ]);
  return { era, shared: JSON.stringify(records) };
}

export function placeholderKeyIn({ shared }: Bootstrap): string {
  const secret = new Map(sharedRecords.parse(JSON.parse(shared))).get(SECRET_KEY);
  return placeholderKeyOf(Buffer.from(must(secret, 'a bootstrap has the secret'), 'base64'));
}

export async function readBootstrap(
  { shared }: Bootstrap,
  generation: number,
  wallMs: number,
): Promise<{
  readonly eras: Eras;
  readonly signer: SessionTokenSigner;
  readonly watermarkMs: number;
}> {
  const store = memoryStore();
  const records = sharedRecords.parse(JSON.parse(shared));
  await store.save(records.map(([key, text]) => ({ key, bytes: Buffer.from(text, 'base64') })));
  const eras = await Eras.load(store, generation, wallMs);
  const signer = await SessionTokenSigner.open(store, eras);
  return { eras, signer, watermarkMs: await latestWatermark([store]) };
}
