/**
 * Keeps what the `fetch` of a space's runs got: with an accepted invocation until it ends, so that it does
 * not send again after a restart or on another machine, and in the history for Step and the Lab.
 */
import type { RecordedResponse } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import {
  type FetchOutcome,
  ignoreRefusal,
  type ResponseKeeper,
  type ResponseRecord,
  type Store,
} from '@stormglass/runtime';
import * as z from 'zod';
import { ReplacedBudget } from '../event-log/replaced-budget.ts';
import type { RunHistory } from '../history/history.ts';
import type { Masking } from '../outbound/masking.ts';

const PREFIX = 'responses/';
const ALL = { limit: Number.MAX_SAFE_INTEGER, onDamaged: () => undefined };

const storedResponse = z.object({
  key: z.string(),
  ordinal: z.number(),
  outcome: z.discriminatedUnion('type', [
    z.object({
      type: z.literal('response'),
      status: z.number(),
      statusText: z.string(),
      url: z.string(),
      isRedirected: z.boolean(),
      headers: z.array(z.tuple([z.string(), z.string()])),
      body: z.string(),
      isBase64Encoded: z.boolean(),
      bytes: z.number(),
    }),
    z.object({ type: z.literal('error'), code: z.string(), message: z.string() }),
  ]),
});

export const responseCodec = storedCodec<ResponseRecord>((value) => storedResponse.parse(value));

function changeTexts(record: ResponseRecord, change: (text: string) => string): ResponseRecord {
  const { outcome } = record;
  if (outcome.type === 'error')
    return { ...record, outcome: { ...outcome, message: change(outcome.message) } };
  const changed: FetchOutcome = {
    ...outcome,
    statusText: change(outcome.statusText),
    url: change(outcome.url),
    headers: outcome.headers.map(([name, value]) => [name, change(value)]),
    body: change(outcome.body),
  };
  return { ...record, outcome: changed };
}

function publicFormOf(outcome: FetchOutcome): RecordedResponse {
  if (outcome.type === 'error') return { error: { code: outcome.code, message: outcome.message } };
  const { status, statusText, url, isRedirected, body, isBase64Encoded } = outcome;
  const byName = Map.groupBy(outcome.headers, ([name]) => name.toLowerCase());
  const headers = Array.from(byName, ([name, pairs]) => {
    const values = pairs.map(([, value]) => value);
    return [name, values.length === 1 ? values.join('') : values] as const;
  });
  return {
    status,
    statusText,
    redirectedTo: isRedirected ? url : undefined,
    headers: Object.fromEntries(headers),
    body,
    isBase64Encoded,
  };
}

/** The text for the history; `undefined` if the budget has no room for the response. */
export const archivedText = (outcome: FetchOutcome, budget: ReplacedBudget): string | undefined =>
  budget.takeBytes(outcome.type === 'error' ? 0 : outcome.bytes)
    ? JSON.stringify(publicFormOf(outcome))
    : undefined;

interface KeptResponsesDependencies {
  readonly store: Store;
  /** Absent if values must stay out of the history. */
  readonly history: Pick<RunHistory, 'addResponse'> | undefined;
  readonly masking: Masking;
  /** Whether the invocation is accepted and has not ended. */
  readonly isDurable: (id: InvocationId) => boolean;
  readonly onBug: (error: unknown) => void;
}

export class KeptResponses implements ResponseKeeper {
  readonly #deps: KeptResponsesDependencies;
  /** The keys in the store, by invocation. */
  readonly #keys = new Map<InvocationId, Set<string>>();
  readonly #budget = new ReplacedBudget(() => undefined);

  constructor(deps: KeptResponsesDependencies) {
    this.#deps = deps;
  }

  /** Call before the accepted invocations are resumed. */
  async open(): Promise<void> {
    const { store } = this.#deps;
    const note = (key: string): void => this.#note(key.split('/')[1] ?? '', key);
    const range = { ...ALL, prefix: PREFIX, isKnown: () => true, onDamaged: note };
    for (const { key } of await store.scan(range)) note(key);
  }

  /** Call once they are resumed. Removes what a crash has left of ended ones. */
  forgetEnded(): void {
    for (const id of this.#keys.keys()) if (!this.#deps.isDurable(id)) this.forget(id);
  }

  has(id: InvocationId): boolean {
    return this.#keys.has(id);
  }

  async load(id: InvocationId): Promise<readonly ResponseRecord[]> {
    const { onBug } = this.#deps;
    return this.loadEncoded(id)
      .then((all) => all.map((bytes) => responseCodec.decode(bytes)))
      .catch((error: unknown) => {
        onBug(error);
        return [];
      });
  }

  async loadEncoded(id: InvocationId): Promise<readonly Uint8Array[]> {
    if (!this.has(id)) return [];
    const stored = await this.#deps.store.scan({ ...ALL, prefix: `${PREFIX}${id}/` });
    const { unseal, readable } = this.#deps.masking;
    return stored.map(({ bytes }) =>
      readable === undefined
        ? bytes
        : responseCodec.encode(changeTexts(responseCodec.decode(bytes), unseal)),
    );
  }

  /** On a full disk the run goes on without the record, and may send again after a restart. */
  async save(id: InvocationId, record: ResponseRecord): Promise<void> {
    const { store, isDurable, onBug } = this.#deps;
    if (!isDurable(id)) return;
    const key = `${PREFIX}${id}/${record.key}`;
    const bytes = responseCodec.encode(changeTexts(record, this.#deps.masking.seal));
    if (store.reserve?.(bytes.length) !== undefined) return;
    this.#note(id, key);
    await store.save([{ key, bytes }]).catch(ignoreRefusal).catch(onBug);
  }

  archive(id: InvocationId, ordinal: number, outcome: FetchOutcome): void {
    const text = this.#deps.history && archivedText(outcome, this.#budget);
    if (text !== undefined) this.archiveText(id, ordinal, text);
  }

  archiveText(id: InvocationId, ordinal: number, text: string): void {
    this.#deps.history?.addResponse(id, ordinal, this.#deps.masking.inJson(id, text));
  }

  /** Call when an accepted invocation has ended. */
  forget(id: InvocationId): void {
    const keys = this.#keys.get(id);
    if (keys === undefined) return;
    this.#keys.delete(id);
    const { store, onBug } = this.#deps;
    store
      .remove([...keys])
      .catch(ignoreRefusal)
      .catch(onBug);
  }

  #note(id: InvocationId, key: string): void {
    this.#keys.set(id, (this.#keys.get(id) ?? new Set<string>()).add(key));
  }
}
