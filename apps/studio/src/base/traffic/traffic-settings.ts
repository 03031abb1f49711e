/** The choices of Send traffic for each DAG, stored across reloads. */
import type { Example } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import * as z from 'zod';
import { formOf, openForm } from '../document/run-form-store.ts';
import { type ArgumentField, typedTexts } from '../run/form/invocation-form.ts';
import { draftStorage } from '../storage/draft-storage.ts';
import { CALLERS_MAX, SECONDS_CHOICES, type TrafficPlan } from './traffic-plan.ts';

const STORAGE_PREFIX = 'stormglass.traffic.';

const storedSettings = z
  .object({
    callers: z.int().min(1).max(CALLERS_MAX),
    seconds: z.literal(SECONDS_CHOICES),
    takesSaved: z.boolean(),
    inputs: z.array(z.tuple([z.string(), z.string()])),
  })
  .partial();

function readSettings(dag: DagName): z.infer<typeof storedSettings> {
  try {
    return storedSettings.parse(JSON.parse(draftStorage.open(STORAGE_PREFIX + dag) ?? '{}'));
  } catch {
    return {};
  }
}

export type PlanChange = Partial<Omit<TrafficPlan, 'fields' | 'saved'>>;

/** Stores only what was changed, so that the rest keeps following the card Input. */
export function storeSettings(dag: DagName, { inputs, ...change }: PlanChange): void {
  const before = readSettings(dag);
  const lines = new Map([...(before.inputs ?? []), ...(inputs ?? [])]);
  draftStorage.write(
    STORAGE_PREFIX + dag,
    JSON.stringify({ ...before, ...change, inputs: [...lines] }),
  );
}

/** The stored choices, else the example's traffic, else the card Input, else the example's arguments. */
export function planOf(
  dag: DagName,
  fields: readonly ArgumentField[],
  example: Example | undefined,
): TrafficPlan {
  openForm(dag);
  const form = formOf(dag);
  const stored = readSettings(dag);
  return {
    callers: stored.callers ?? 4,
    seconds: stored.seconds ?? 30,
    fields,
    saved: form.saved,
    takesSaved: form.saved.size > 0 && (stored.takesSaved ?? true),
    inputs: new Map([
      ...typedTexts(example?.arguments ?? {}),
      ...form.texts,
      ...typedTexts(example?.traffic ?? {}),
      ...(stored.inputs ?? []),
    ]),
  };
}
