/**
 * Stores accepted runs. A run has exactly one record at any time: either among the suspended runs, or in the
 * queue, where its answer later replaces its request. A single write moves the record between them.
 */
import type { InvocationId } from '@stormglass/core';
import {
  type Codec,
  ignoreRefusal,
  partsOf,
  type Store,
  type StoreEntry,
  StoreRefusal,
} from '@stormglass/runtime';
import * as z from 'zod';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import {
  type AcceptedInvocation,
  acceptedInvocation,
  isWaitingRun,
  type WaitingRun,
} from '../protocol/accepted-records.ts';
import { parseProgram } from '../protocol/program.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { recordOf, sealedResultOf, suspendedRecordOf } from './bound-request.ts';
import { userKeyOf } from './kept-programs.ts';
import { nameKeysOf } from './name-index.ts';
import { RetryLinks } from './retry-links.ts';
import { isPinned, lineOfRun, type Run } from './run.ts';
import { RunSideStore } from './run-side-records.ts';
import type { Write } from './step.ts';
import { hasSuspended, MARK, SuspendedStore } from './suspended-store.ts';
import { WaitEnds } from './wait-ends.ts';

const PREFIX = RECORDS.accepted.prefix;
const ALL = Number.MAX_SAFE_INTEGER;

const partKeyOf = (run: InvocationId, part: string): string =>
  `${RECORDS.itemResults.prefix}${run}/${part}`;

const userKeysOf = ({ id, waiting }: AcceptedInvocation): string[] =>
  waiting?.programKey === undefined ? [] : [userKeyOf(waiting.programKey, id)];

const partKeysOf = ({ id, request, waiting }: AcceptedInvocation): string[] =>
  waiting?.hasParts === true ? partsOf(request?.given).map((part) => partKeyOf(id, part)) : [];

const markOf = (key: string): StoreEntry => ({ key, bytes: MARK });

const suspendedOf = (run: Run | undefined): WaitingRun | undefined =>
  run?.state.status === 'suspended' && isWaitingRun(run.saved) ? run.saved : undefined;

export const hasRuns = async (store: Store): Promise<boolean> =>
  (await store.count(PREFIX)) > 0 || hasSuspended(store);

export class RunStore {
  readonly suspended: SuspendedStore;
  readonly ends: WaitEnds;
  readonly side: RunSideStore;
  readonly retries: RetryLinks;
  readonly #cluster: ControlCluster;
  readonly #masking: RunMasking;
  readonly #codec: Codec<AcceptedInvocation>;
  readonly #partCodec: Codec<string>;

  constructor(cluster: ControlCluster, masking: RunMasking, nowMs: () => number) {
    this.#cluster = cluster;
    this.#masking = masking;
    this.#codec = cluster.ports.codecOf((value) => acceptedInvocation.parse(value));
    this.#partCodec = cluster.ports.codecOf((value) => z.string().parse(value));
    this.suspended = new SuspendedStore(cluster);
    this.ends = new WaitEnds(cluster, nowMs);
    this.side = new RunSideStore(cluster);
    this.retries = new RetryLinks(this.side);
  }

  /** The records of the runs that are not suspended, oldest first. */
  async loadAll(): Promise<readonly AcceptedInvocation[]> {
    const entries = await this.#cluster.ownStore.scan({ prefix: PREFIX, limit: ALL });
    return entries
      .map(({ bytes }) => this.#codec.decode(bytes))
      .toSorted((a, b) => a.startedAtMs - b.startedAtMs || (a.id < b.id ? -1 : 1));
  }

  async loadSuspended(id: InvocationId): Promise<Run | undefined> {
    const saved = await this.suspended.load(id);
    if (saved === undefined) return undefined;
    const [program, { firstBlock }] = [parseProgram(saved.program), saved.waiting];
    return { saved, program, firstBlock, state: { status: 'suspended' } };
  }

  /** The sealed results of items that have left the run's checkpoint; `undefined` if the part is gone. */
  async loadPart(run: InvocationId, part: string): Promise<string | undefined> {
    const bytes = await this.#cluster.ownStore.load(partKeyOf(run, part));
    return bytes && this.#partCodec.decode(bytes);
  }

  /** Replaces the records of `before` by those of `after`. Resolves when that is durable. */
  write(before: Run, after: Run | undefined, write: Write, isNew = false): Promise<void> {
    const written = this.#write(before, after, write, isNew);
    // A delayed start is suspended from the moment it is accepted, so its first write has no earlier records.
    const [was, is] = [isNew ? undefined : suspendedOf(before), suspendedOf(after)];
    const onEnded = (was ?? is) && this.suspended.follow(was, is);
    const onWritten = (isSaved: boolean) => (): void => {
      onEnded?.(isSaved);
      if (write.type !== 'removal') this.side.onWritten(write.entries ?? []);
    };
    written.then(onWritten(true), onWritten(false));
    return written;
  }

  #write(before: Run, after: Run | undefined, write: Write, isNew: boolean): Promise<void> {
    if (after === undefined || write.type === 'removal') return this.#remove(before.saved);
    const { saved, state } = after;
    const { id } = saved;
    const wasSuspended = before.state.status === 'suspended';
    const isSuspended = state.status === 'suspended' && isWaitingRun(saved);
    const outdated = [
      ...(wasSuspended && isWaitingRun(before.saved) ? this.suspended.keysOf(before.saved) : []),
      ...(isSuspended && !wasSuspended ? [PREFIX + id] : []),
      ...new Set(userKeysOf(before.saved)).difference(new Set(userKeysOf(saved))),
      ...new Set(partKeysOf(before.saved)).difference(new Set(partKeysOf(saved))),
      ...new Set(nameKeysOf(before.saved)).difference(new Set(nameKeysOf(saved))),
    ];
    const ends = this.ends.entriesOf(saved, write.ends ?? []);
    if (write.type === 'answer') {
      const { arguments: args, name } = recordOf(this.#masking, before);
      const ended = { ...saved, name, answer: this.#masking.inAnswer(write.answer) };
      const handler = [write.handler?.saved ?? []]
        .flat()
        .flatMap((one) => [this.#entryOf(one), ...nameKeysOf(one).map(markOf)]);
      const save = (record: AcceptedInvocation): Promise<void> =>
        this.#cluster.ownStore.save(
          [this.#entryOf(record), ...ends, ...handler, ...(write.entries ?? [])],
          outdated,
        );
      // If refused, retry without the large values, so that the record fits into the reserve of a full disk.
      const sealedResult = sealedResultOf(this.#masking, saved, write.answer);
      return save({ ...ended, sealedResult, arguments: args, forRetry: write.forRetry }).catch(
        (error: unknown) => ignoreRefusal(error) ?? save(ended),
      );
    }
    const shown = isSuspended && suspendedRecordOf(after, saved, this.#masking, true);
    // An unpinned run may have got its name in a step whose write was refused, so its name may not be indexed
    // yet.
    const isIndexed = !isNew && isPinned(before) && saved.name === before.saved.name;
    const entries = [
      ...(shown
        ? this.suspended.entriesOf(saved, shown, lineOfRun(after))
        : [this.#entryOf(saved)]),
      // Only a suspended run needs to mark its program as used. A run in memory keeps it alive without a
      // mark.
      ...(isSuspended ? userKeysOf(saved) : []).map(markOf),
      ...(isIndexed ? [] : nameKeysOf(saved)).map(markOf),
      ...Array.from(write.parts ?? [], ([part, text]) => ({
        key: partKeyOf(id, part),
        bytes: this.#partCodec.encode(text),
      })),
      ...ends,
      ...(write.entries ?? []),
    ];
    const { ownStore: store } = this.#cluster;
    const length = entries.reduce((sum, { bytes }) => sum + bytes.length, 0);
    const refused = saved.request && store.reserve?.(length);
    if (refused !== undefined) return Promise.reject(new StoreRefusal(refused));
    return store.save(
      entries,
      outdated.filter((old) => entries.every(({ key }) => key !== old)),
    );
  }

  #entryOf(record: AcceptedInvocation): StoreEntry {
    return { key: PREFIX + record.id, bytes: this.#codec.encode(record) };
  }

  /** Parts are left over only if the disk has refused the run's answer. */
  async #remove(saved: AcceptedInvocation): Promise<void> {
    const { ownStore: store } = this.#cluster;
    const range = { prefix: partKeyOf(saved.id, ''), limit: ALL, isKnown: () => true };
    const parts = saved.waiting?.hasParts === true ? await store.scan(range) : [];
    await store.remove([
      PREFIX + saved.id,
      ...userKeysOf(saved),
      ...nameKeysOf(saved, true),
      ...parts.map(({ key }) => key),
    ]);
  }
}
