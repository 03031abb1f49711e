/**
 * Checks that a client's get or scan includes all that was answered before it began: commits, flushes, puts,
 * deletes and other reads, through whichever machine (docs/internals/protocol.md#requests-for-keys).
 */
import {
  type Capsule,
  clockOf,
  joinClocks,
  type Key,
  must,
  registerOf,
  versionOf,
} from '@stormglass/core';
import type {
  AskedEntry,
  FoundEntry,
  HistoryEntry,
  PutEntry,
  SentEntry,
  SimHistory,
  StartEntry,
} from '../history/history.ts';
import { ClientWrites, idOfWrite } from './client-writes.ts';
import { describeClock, KeyGeneration } from './key-generation.ts';
import type { Violation } from './violation.ts';

/** A write that is not answered yet, with the generation that it was made in. */
interface OpenWrite {
  readonly generation: KeyGeneration;
  readonly capsule: Capsule;
}

interface Request extends Pick<AskedEntry, 'write'> {
  readonly index: number;
  /** The number of starts before it. */
  readonly starts: number;
  /** The writes that storage has received and that may be its own. */
  readonly sent: (OpenWrite & { readonly isCertain: boolean })[];
}

export function checkClientReads(history: SimHistory): readonly Violation[] {
  const reads = new ClientReads(new ClientWrites(history));
  return history.flatMap((entry, index) => reads.follow(entry, index) ?? []);
}

class ClientReads {
  readonly #clientWrites: ClientWrites;
  readonly #starts: StartEntry[] = [];
  readonly #keys = new Map<Key, KeyGeneration[]>();
  readonly #requests = new Map<number, Request>();
  /** By `invocation.attempt`. */
  readonly #attempts = new Map<string, (OpenWrite & { readonly node: string })[]>();
  /** The ids of the clients' writes that storage has received. */
  readonly #arrived = new Set<string>();

  constructor(clientWrites: ClientWrites) {
    this.#clientWrites = clientWrites;
  }

  follow(entry: HistoryEntry, index: number): readonly Violation[] | undefined {
    switch (entry.kind) {
      case 'start':
        this.#starts.push(entry);
        break;
      case 'asked':
        this.#requests.set(entry.request, {
          index,
          starts: this.#starts.length,
          write: entry.write,
          sent: [],
        });
        break;
      case 'sent':
        this.#onSent(entry);
        break;
      case 'write-result': {
        const { invocation, attempt, node, key, capsule } = entry;
        const generation = this.#generationOf(key);
        generation.noteMade(capsule);
        const writes = this.#attempts.get(`${invocation}.${attempt}`) ?? [];
        this.#attempts.set(`${invocation}.${attempt}`, [...writes, { generation, capsule, node }]);
        break;
      }
      case 'answer':
        if (entry.failure !== undefined) break;
        for (const write of this.#attempts.get(`${entry.invocation}.${entry.attempts}`) ?? [])
          write.generation.tell(index, `${entry.invocation} had committed`, write.capsule);
        break;
      case 'flush':
        if (!entry.isDone) break;
        for (const write of this.#attempts.get(`${entry.invocation}.${entry.attempt}`) ?? [])
          if (write.node === entry.node)
            write.generation.tell(index, `${entry.invocation} had flushed`, write.capsule);
        break;
      case 'put':
        return this.#onWritten(entry, index);
      case 'found':
        return (entry.key === undefined ? this.#allKeys(entry) : [entry.key]).flatMap((key) =>
          this.#judge(entry, key, index),
        );
      default:
        break;
    }
    return undefined;
  }

  #onSent({ key, capsule: joined }: SentEntry): void {
    const generation = this.#generationOf(key);
    if (joined.kind !== 'register') {
      generation.noteMade(joined);
      return;
    }
    for (const write of joined.writes) {
      if (this.#arrived.has(idOfWrite(key, write))) continue;
      this.#arrived.add(idOfWrite(key, write));
      const capsule = registerOf(write);
      generation.noteMade(capsule);
      const requests = this.#clientWrites.requestsOf(key, write);
      const isCertain = requests.length === 1;
      for (const request of requests)
        this.#requests.get(request)?.sent.push({ generation, capsule, isCertain });
    }
  }

  #onWritten(
    { request, client, key, version, failure }: PutEntry,
    index: number,
  ): readonly Violation[] {
    const asked = this.#requests.get(request);
    if (asked === undefined || failure !== undefined) return [];
    const acknowledged = clockOf(Object.entries(version));
    for (const { generation, capsule, isCertain } of asked.sent) {
      const both = joinClocks(acknowledged, versionOf(capsule));
      if (isCertain) generation.tell(index, `client ${client} had written`, capsule, both);
    }
    // A delete of a key without a value sends nothing.
    if (asked.sent.length > 0 || asked.write?.value === null) return [];
    const sentence = `Client ${client} was told that its put of ${key} is stored, which no storage node had received`;
    return [{ kind: 'lost-write', key, sentence }];
  }

  /** A read that a start overtakes may have the form of either generation. */
  #judge(entry: FoundEntry, key: Key, index: number): readonly Violation[] {
    const { request, client, capsules } = entry;
    const asked = this.#requests.get(request);
    if (asked === undefined) return [];
    const found = capsules.get(key);
    const isLeftOut = found === undefined && entry.key === undefined;
    const reasons = this.#generationsOf(key)
      .slice(asked.starts)
      .map((generation, later) => {
        if (isLeftOut) return generation.whyListed(asked.index);
        const value = generation.formOf(found, later > 0);
        const reason = generation.whyStale(value, asked.index);
        if (reason === undefined && value !== undefined)
          generation.tell(index, `client ${client} had received`, value);
        return reason;
      });
    if (reasons.includes(undefined)) return [];
    const verb = entry.key === undefined ? 'scanned' : 'got';
    const what = found === undefined ? 'absent' : describeClock(versionOf(found));
    const sentence = `Client ${client} ${verb} ${key} as ${what}, after ${reasons[0]}`;
    return [{ kind: 'stale-get', key, sentence }];
  }

  #allKeys({ capsules }: FoundEntry): readonly Key[] {
    const held = this.#starts.flatMap((start) => [...start.held.keys()]);
    return [...new Set([...this.#keys.keys(), ...held, ...capsules.keys()])];
  }

  #generationOf(key: Key): KeyGeneration {
    return must(this.#generationsOf(key).at(-1), 'A key has a first generation');
  }

  /** The first generation, and one for each start so far. */
  #generationsOf(key: Key): readonly KeyGeneration[] {
    const generations = this.#keys.get(key) ?? [new KeyGeneration(key, 1)];
    this.#keys.set(key, generations);
    for (const { start, held } of this.#starts.slice(generations.length - 1))
      generations.push(new KeyGeneration(key, start, held.get(key), generations.at(-1)));
    return generations;
  }
}
