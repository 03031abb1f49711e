/**
 * Plays a {@link ClockStep}. On machines, each request goes to the next one.
 */
import { type CapsuleOrAbsent, type Key, valueOf } from '@stormglass/core';
import type { InvocationAnswer } from '@stormglass/runtime';
import type { OutlastedEntry } from '../history/service-entries.ts';
import { BLIND_PUT, type ClockStep, LONG_TTL_MS, SHORT_TTL_MS } from '../schedule/clock-step.ts';
import type { InvokeStep } from '../schedule/scenario.ts';
import type { EventQueue } from '../world/event-queue.ts';

/** Two machines' clocks differ by less, so the second of two writes has the later timestamp. */
const APART_MS = 5;
const ROUND_MS = 150;
/** Every machine has read the engine's clock by then, and the last short life has ended. */
const REST_MS = 3_000;

interface ClockClientOptions {
  readonly queue: EventQueue;
  readonly record: (entry: OutlastedEntry) => void;
  /** Both resolve with `undefined` if no answer comes. */
  readonly invoke: (step: InvokeStep) => Promise<InvocationAnswer | undefined>;
  readonly get: (key: Key) => Promise<CapsuleOrAbsent | undefined>;
}

export async function outlastClocks(
  { level, durationMs }: ClockStep,
  { queue, record, invoke, get }: ClockClientOptions,
): Promise<void> {
  let calls = 0;
  const put = async (key: Key, value: string, ttlMs?: number, idempotencyKey?: string) => {
    const values = Object.entries({ key, value, ttlMs: ttlMs ?? null });
    const answer = await invoke({
      do: 'invoke',
      invocation: `put${(calls += 1)}`,
      dag: BLIND_PUT,
      arguments: new Map([['n', new Map(values.map(([name, one]) => [name, { value: one }]))]]),
      level,
      idempotencyKey,
    });
    return answer?.failure === undefined ? answer : undefined;
  };
  const written: Pick<OutlastedEntry, 'key' | 'sinceUs' | 'writtenUs' | 'ttlMs'>[] = [];
  const putLast = async (key: Key, ttlMs?: number): Promise<void> => {
    const sinceUs = queue.nowUs;
    if (await put(key, 'last', ttlMs))
      written.push({ key, sinceUs, writtenUs: queue.nowUs, ttlMs });
  };
  const untilUs = queue.nowUs + durationMs * 1_000;
  const once = await put('once', 'last', undefined, 'once');
  const onceUs = queue.nowUs;
  for (let round = 0; queue.nowUs < untilUs; round += 1) {
    const isFirstDone = (await put(`twice${round}`, 'first')) !== undefined;
    await queue.wait(APART_MS);
    if (isFirstDone) await putLast(`twice${round}`);
    if (round % 4 === 0) await putLast(`long${round}`, LONG_TTL_MS);
    if (round % 8 === 0) await putLast(`short${round}`, SHORT_TTL_MS);
    // A read or a repeat at the wrong time must end nothing either.
    if (round % 4 === 2) await get('long0');
    if (round % 4 === 3 && once) {
      const { invocation } = (await put('once', 'last', undefined, 'once')) ?? once;
      const times = { atUs: queue.nowUs, sinceUs: onceUs, writtenUs: onceUs };
      record({
        kind: 'outlasted',
        ...times,
        key: 'once',
        ranAgain: invocation !== once.invocation,
      });
    }
    await queue.wait(ROUND_MS);
  }
  await queue.wait(REST_MS);
  for (const write of written) {
    const found = await get(write.key);
    const value = found === undefined || found === 'absent' ? undefined : valueOf(found);
    if (found !== undefined) record({ kind: 'outlasted', atUs: queue.nowUs, ...write, value });
  }
}
