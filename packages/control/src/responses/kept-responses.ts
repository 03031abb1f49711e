/**
 * Stores the responses to `fetch` for a space's runs in two places. They are kept with an accepted invocation
 * until it ends, so that it does not resend a request after a restart or on another machine. They are also
 * kept in the history, beside the requests.
 */
import { type RecordedResponse, recordedResponse } from '@stormglass/contract';
import * as z from 'zod';
import { jsonOrNothing } from '../effects/traced-run.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { ControlPorts } from '../ports/ports.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { SegmentFacts } from '../ports/segment-facts.ts';
import { storedResponse } from '../protocol/accepted-records.ts';
import { type Failure, type InvocationId, isCredentialName } from '@stormglass/core';
import {
  type CallClocks,
  type Codec,
  failureOfRefusal,
  type FetchOutcome,
  type FetchRequest,
  ignoreRefusal,
  type ResponseKeeper,
  type ResponseRecord,
  type SegmentRequests,
  type SentKeys,
  SentLists,
  SentRequests,
  type Store,
} from '@stormglass/runtime';
import { ReplacedBudget } from '../log/replaced-budget.ts';
import { BUG } from '../runs/invocation-record.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { InheritedRequests } from '../runs/inherited-requests.ts';
import { KeyedRecords } from './keyed-records.ts';
import { archivedRequestText } from './request-record.ts';
import { AnsweredClocks } from './answered-clocks.ts';

const PREFIX = RECORDS.responses.prefix;
const ALL = { limit: Number.MAX_SAFE_INTEGER, onDamaged: () => undefined };

type Keyed = NonNullable<NonNullable<ResponseRecord['intent']>['keyed']>;

const changeKeyed = ({ attempt, request }: Keyed, change: (text: string) => string): Keyed => ({
  attempt,
  request: {
    ...request,
    url: change(request.url),
    host: change(request.host),
    idempotencyKey: change(request.idempotencyKey),
    body: request.body && change(request.body),
  },
});

export function changeTexts(
  given: ResponseRecord,
  change: (text: string) => string,
  changeCredential = change,
): ResponseRecord {
  const { outcome, unsafe, intent, returned } = given;
  const record = {
    ...given,
    ...(unsafe && { unsafe: { ...unsafe, host: change(unsafe.host) } }),
    ...(returned && { returned: { ...returned, value: change(returned.value) } }),
    ...(intent && {
      intent: {
        ...intent,
        url: change(intent.url),
        idempotencyKey: change(intent.idempotencyKey),
        ...(intent.keyed && { keyed: changeKeyed(intent.keyed, change) }),
      },
    }),
  };
  if (outcome.type === 'error')
    return { ...record, outcome: { ...outcome, message: change(outcome.message) } };
  const changed: FetchOutcome = {
    ...outcome,
    statusText: change(outcome.statusText),
    url: change(outcome.url),
    headers: outcome.headers.map(([name, value]) => [
      name,
      (isCredentialName(name, 'header') ? changeCredential : change)(value),
    ]),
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

/**
 * The text for the history; `undefined` if the budget has no room for the response.
 * @param digest the digest of an unsafe request, which a dry run uses to find the response
 */
export const archivedText = (
  outcome: FetchOutcome,
  budget: ReplacedBudget,
  digest: string | undefined,
): string | undefined =>
  budget.takeBytes(outcome.type === 'error' ? 0 : outcome.bytes)
    ? JSON.stringify({ ...publicFormOf(outcome), digest })
    : undefined;

const archived = recordedResponse.extend({ digest: z.string().optional() });

/** `undefined` if the history has no response, or only a placeholder. */
export const parseArchived = (text: string | undefined): z.infer<typeof archived> | undefined =>
  archived.safeParse(jsonOrNothing(text)).data;

interface KeptResponsesDependencies {
  readonly ports: Pick<ControlPorts, 'codecOf' | 'timers'>;
  readonly store: Store;
  /** Absent if values must stay out of the history. */
  readonly history: Pick<RunRecorder, 'addRequest' | 'addResponse'> | undefined;
  readonly masking: RunMasking;
  /** Whether the invocation is accepted and has not ended. */
  readonly isDurable: (id: InvocationId) => boolean;
  readonly loadParts: ResponseKeeper['loadParts'];
  readonly inherited?: Pick<InheritedRequests, 'entriesOf'>;
  readonly onBug: (error: unknown) => void;
}

interface Facts {
  readonly lists: SentLists;
  readonly requests: SentRequests;
  readonly keyed: KeyedRecords;
  readonly clocks: AnsweredClocks;
  /** By ordinal, the intents whose save has ended. A machine may ask twice for the same save. */
  readonly intents: Map<number, 'saved' | 'refused'>;
  /** The saves that are in progress. */
  readonly saves: Set<Promise<unknown>>;
  shield?: string | undefined;
}

export class KeptResponses implements ResponseKeeper, SegmentFacts {
  readonly loadParts: ResponseKeeper['loadParts'];
  readonly #deps: KeptResponsesDependencies;
  /** The keys in the store, by invocation. */
  readonly #keys = new Map<InvocationId, Set<string>>();
  readonly #facts = new Map<InvocationId, Facts>();
  readonly #budget: ReplacedBudget;
  /** A separate budget, so that requests cannot crowd out the responses that dry runs need. */
  readonly #requestBudget: ReplacedBudget;
  readonly #codec: Codec<ResponseRecord>;

  constructor(deps: KeptResponsesDependencies) {
    this.#deps = deps;
    this.loadParts = deps.loadParts;
    this.#budget = new ReplacedBudget(deps.ports.timers);
    this.#requestBudget = new ReplacedBudget(deps.ports.timers);
    this.#codec = deps.ports.codecOf((value) => storedResponse.parse(value));
  }

  /** Call before the accepted invocations are resumed. */
  async open(): Promise<void> {
    const { store } = this.#deps;
    const note = (key: string): void => this.#note(key.split('/')[1] ?? '', key);
    const range = { ...ALL, prefix: PREFIX, isKnown: () => true, onDamaged: note };
    for (const { key } of await store.scan(range)) note(key);
    for (const id of this.#keys.keys()) {
      const records = await this.read(id).catch(() => []);
      this.#noteFacts(id, records);
      for (const record of records) this.#onSaveEnded(id, record, true);
    }
  }

  /**
   * Call after the accepted invocations are resumed. Removes records of ended invocations left by a crash.
   */
  forgetEnded(): void {
    for (const id of this.#keys.keys()) if (!this.#deps.isDurable(id)) this.forget(id);
  }

  sentBy(id: InvocationId): SentKeys | undefined {
    return this.#facts.get(id)?.lists.all();
  }

  requestsOf(id: InvocationId): SegmentRequests | undefined {
    return this.#facts.get(id)?.requests.all();
  }

  keyedOf(id: InvocationId): KeyedRecords | undefined {
    return this.#facts.get(id)?.keyed;
  }

  clocksOf(id: InvocationId): CallClocks | undefined {
    return this.#facts.get(id)?.clocks.all();
  }

  shieldOf(id: InvocationId): string | undefined {
    return this.#facts.get(id)?.shield;
  }

  has(id: InvocationId): boolean {
    return this.#keys.has(id);
  }

  /** Whether this run's records are being saved. That stops when the run ends. */
  takes(id: InvocationId): boolean {
    return this.#deps.isDurable(id);
  }

  async load(id: InvocationId): Promise<readonly ResponseRecord[]> {
    const { onBug } = this.#deps;
    return this.read(id).catch((error: unknown) => {
      onBug(error);
      return [];
    });
  }

  /** Like `load`, but rejects if the store refuses. */
  async read(id: InvocationId): Promise<readonly ResponseRecord[]> {
    if (!this.has(id)) return [];
    // A try that missed an intent of the try before would give its ordinal to another request.
    const { saves } = this.#facts.get(id) ?? {};
    if (saves !== undefined && saves.size > 0) await Promise.all(saves);
    const stored = await this.#deps.store.scan({ ...ALL, prefix: `${PREFIX}${id}/` });
    const { unseal } = this.#deps.masking;
    const records = stored.map(({ bytes }) => this.#codec.decode(bytes));
    return records.map((record) => changeTexts(record, unseal));
  }

  /**
   * If the disk is full, the run continues without the record, and the request's outcome is unknown after a
   * restart.
   */
  async save(id: InvocationId, record: ResponseRecord): Promise<void> {
    await this.saveIntent(id, record);
  }

  async saveIntent(id: InvocationId, record: ResponseRecord): Promise<Failure | undefined> {
    const { store, isDurable, masking, inherited, onBug } = this.#deps;
    const seal = (one: ResponseRecord): ResponseRecord =>
      changeTexts(one, (text) => masking.sealTextIn(id, text), masking.sealCredential);
    const key = `${PREFIX}${id}/${record.key}`;
    const own = isDurable(id) ? [{ key, bytes: this.#codec.encode(seal(record)) }] : [];
    const entries = [...own, ...(inherited?.entriesOf(id, record, seal) ?? [])];
    if (entries.length === 0) return undefined;
    const refusal = store.reserve?.(entries.reduce((sum, { bytes }) => sum + bytes.length, 0));
    if (refusal !== undefined) return refusal;
    if (own.length > 0) {
      this.#note(id, key);
      this.#noteFacts(id, [record]);
    }
    const saving = store
      .save(entries)
      .then(() => undefined, failureOfRefusal)
      .catch((error: unknown) => {
        onBug(error);
        return BUG;
      });
    if (own.length === 0) return saving;
    const { saves } = this.#facts.get(id) ?? {};
    saves?.add(saving);
    const failure = await saving;
    saves?.delete(saving);
    this.#onSaveEnded(id, record, failure === undefined);
    return failure;
  }

  /**
   * Takes an intent back if its save was refused. That request is never sent, and the segment's next try
   * gives its ordinal to another request, whose response would otherwise be taken for this one's.
   */
  #onSaveEnded(id: InvocationId, record: ResponseRecord, isSaved: boolean): void {
    const { intent, ordinal } = record;
    const facts = this.#facts.get(id);
    const before = facts?.intents.get(ordinal);
    if (intent === undefined || facts === undefined || before === 'saved') return;
    facts.intents.set(ordinal, isSaved ? 'saved' : 'refused');
    if (isSaved && before === undefined) return;
    for (const part of [facts.requests, facts.keyed, facts.clocks]) part.forget(ordinal);
    // A refusal may have come while this save was in progress.
    if (isSaved) this.#noteFacts(id, [record]);
  }

  async adopt(id: InvocationId, records: readonly ResponseRecord[]): Promise<boolean> {
    const unsaved = records.filter(
      ({ key }) => this.#keys.get(id)?.has(`${PREFIX}${id}/${key}`) !== true,
    );
    const refusals = await Promise.all(unsaved.map((record) => this.saveIntent(id, record)));
    return refusals.every((refusal) => refusal === undefined);
  }

  archive(id: InvocationId, ordinal: number, outcome: FetchOutcome, digest?: string): void {
    if (outcome.type === 'response') this.#deps.masking.noteText(id, outcome.body);
    const text = this.#deps.history && archivedText(outcome, this.#budget, digest);
    if (text !== undefined) this.archiveText(id, ordinal, text);
  }

  archiveText(id: InvocationId, ordinal: number, text: string): void {
    const { history, masking } = this.#deps;
    masking.noteText(id, text);
    history?.addResponse(id, ordinal, masking.inJson(id, text));
  }

  archiveRequest(id: InvocationId, name: string, request: FetchRequest): void {
    const { history, masking } = this.#deps;
    const text = history && archivedRequestText(id, request, masking, this.#requestBudget);
    if (text !== undefined) history?.addRequest(id, name, text);
  }

  /** Archives a request record that another machine has built. */
  archiveRequestText(id: InvocationId, name: string, text: string): void {
    this.#deps.history?.addRequest(id, name, this.#deps.masking.inJson(id, text));
  }

  /** Call when an accepted invocation has ended. */
  forget(id: InvocationId): void {
    const keys = this.#keys.get(id);
    if (keys === undefined) return;
    this.#keys.delete(id);
    this.#facts.delete(id);
    const { store, onBug } = this.#deps;
    store
      .remove([...keys])
      .catch(ignoreRefusal)
      .catch(onBug);
  }

  #noteFacts(id: InvocationId, records: readonly ResponseRecord[]): void {
    const facts: Facts = this.#facts.get(id) ?? {
      lists: new SentLists(),
      requests: new SentRequests(),
      keyed: new KeyedRecords(),
      clocks: new AnsweredClocks(),
      intents: new Map(),
      saves: new Set(),
    };
    this.#facts.set(id, facts);
    facts.lists.noteSaved(records);
    facts.requests.note(records);
    facts.keyed.note(records);
    facts.clocks.note(records);
    facts.shield ??= records.find(({ shield }) => shield !== undefined)?.shield;
  }

  #note(id: InvocationId, key: string): void {
    this.#keys.set(id, (this.#keys.get(id) ?? new Set<string>()).add(key));
  }
}
