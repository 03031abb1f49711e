/**
 * Answers the reads and queries of a replay with what the run got. The control notes which own writes lay
 * behind each recorded read, and a draft gets that read's value only if its own writes are the same.
 */
import { areEqualValues, type RunFact, valueOfKeyPreview } from '@stormglass/contract';
import {
  hasMask,
  type EncodedValue,
  type Key,
  msOfIsoTime,
  pageTexts,
  parseQueryText,
  type Query,
} from '@stormglass/core';
import type { ReplayAnswer, ReplayStep } from '@stormglass/runtime';
import { basisOf, type CallView, type Effects, type Lifetime, type Write } from './effects.ts';
import { agrees, CannotReplay, type Past, type PastState } from './past.ts';
import type { Of, Recording, Scan } from './recording.ts';

type Read = Of<'cache.read'>;
type Fact = Omit<RunFact, 'node'>;
type Wants = Extract<ReplayStep, { type: 'read' }>['wants'];
type QueryStep = Extract<ReplayStep, { type: 'query' }>;

/** One pass as its reads see it. */
export interface Reader {
  readonly isControl: boolean;
  readonly effects: Effects;
  readonly note: (call: CallView, fact: Fact) => void;
  /** The error for a control that does what its run did not. */
  readonly departure: (call: CallView, what: string) => CannotReplay;
}

interface Found extends PastState {
  readonly lifetime: Lifetime;
  readonly read?: Read;
}

const stateOfWrite = ({ value, lifetime }: Write): Found => ({
  values: value === undefined ? [] : [value],
  lifetime,
});

function isScanOf(scan: Scan, method: QueryStep['method'], query: Query): boolean {
  const { index, prefix = '', where, order, limit, cursor } = query;
  if (scan.kind === 'keys.listed') {
    const after = scan.after === undefined ? {} : { $key: { gt: scan.after } };
    return (
      method === 'list' && areEqualValues([prefix, where, limit], [scan.prefix, after, scan.limit])
    );
  }
  return (
    method === (scan.isCount === true ? 'count' : 'query') &&
    areEqualValues(
      [index ?? prefix, where, order, limit, cursor],
      [scan.index ?? scan.prefix ?? '', scan.where, scan.order, scan.limit, scan.cursor],
    )
  );
}

const prefixOf = (scan: Scan): string =>
  (scan.kind === 'keys.queried' ? scan.indexed?.prefix : undefined) ?? scan.prefix ?? '';

export class ReplayedReads {
  readonly #recording: Recording;
  readonly #past: Past;
  /** The own writes that the control had made at each recorded read and query. */
  readonly #seen = new Map<Read | Scan, readonly Write[]>();

  constructor(recording: Recording, past: Past) {
    this.#recording = recording;
    this.#past = past;
  }

  async read(
    reader: Reader,
    call: CallView,
    keys: readonly Key[],
    wants: Wants,
  ): Promise<ReplayAnswer> {
    const values: (EncodedValue | undefined)[] = [];
    for (const key of keys) {
      const own = reader.effects.seenBy(call, key);
      const nth = this.#recording.readsAt(call.path, key)[call.count(`read ${key}`)];
      if (reader.isControl && nth === undefined) throw reader.departure(call, `reads ${key}`);
      if (reader.isControl && nth !== undefined) this.#seen.set(nth, own);
      const found = await this.#find(reader, call, { key, own, nth }, wants);
      call.lifetimes.set(key, found.lifetime);
      const expiry = found.expiresAt && JSON.stringify(found.expiresAt);
      const got = { value: [found.values[0]], siblings: found.values, expiry: [expiry] }[wants];
      const { version, etag, seq } = found.read ?? {};
      reader.note(call, {
        kind: 'read',
        name: key,
        text: wants === 'siblings' ? `[${got.join(',')}]` : got[0],
        version,
        etag,
        seq,
      });
      values.push(...got);
    }
    return { status: 'values', values };
  }

  async #find(
    { effects }: Reader,
    call: CallView,
    {
      key,
      own,
      nth,
    }: { readonly key: Key; readonly own: readonly Write[]; readonly nth: Read | undefined },
    wants: Wants,
  ): Promise<Found> {
    const hasSameWrites = (read: Read): boolean => {
      const seen = this.#seen.get(read);
      return seen !== undefined && basisOf(seen) === basisOf(own);
    };
    const unknown = (why: string): CannotReplay =>
      new CannotReplay('new-read', `${call.path} reads ${key}, ${why}.`);
    if (effects.isUnorderedFor(call, key))
      throw unknown('which parallel branches write in an unknown order');
    if (nth !== undefined && hasSameWrites(nth)) return this.#stateOf(nth, own, wants);
    const last = own.at(-1);
    if (last !== undefined && last.operation !== 'merge') {
      const isKnown =
        !effects.isCommittedFor(call, last) || (nth !== undefined && (await this.#gotOwnPut(nth)));
      if (!isKnown) throw unknown('which others may have written since the run committed it');
      if (wants === 'expiry' && typeof last.lifetime === 'number')
        throw unknown('whose new expiry depends on the time of its put');
      return {
        ...stateOfWrite(last),
        expiresAt: typeof last.lifetime === 'string' ? last.lifetime : undefined,
      };
    }
    const segment = nth?.segment ?? effects.segmentOf(call);
    const alike = this.#recording
      .readsOf(key)
      .filter((read) => (read.segment ?? 1) === segment && hasSameWrites(read));
    const [only] = alike;
    if (only !== undefined && alike.every(({ etag }) => etag === only.etag))
      return this.#stateOf(only, own, wants);
    if (last !== undefined) throw unknown('after a merge that the run did not make before a read');
    if (only !== undefined) throw unknown('of which the run saw several versions');
    if (this.#recording.writesOf(key).some((write) => (write.segment ?? 1) < segment))
      throw unknown('which the run had written before its wait');
    const [fromMs, toMs] = this.#recording.periodOf(segment);
    const state = await this.#past.stateDuring(key, fromMs, toMs, this.#recording.run.id);
    const expiresAtMs = msOfIsoTime(state?.expiresAt ?? '') ?? Infinity;
    if (state === undefined || (expiresAtMs >= fromMs && expiresAtMs < toMs))
      throw unknown('which the run did not read, and whose value at that time is unknown');
    return expiresAtMs < fromMs
      ? { values: [], lifetime: undefined }
      : { ...state, lifetime: state.expiresAt };
  }

  /** Whether the run still got its own put at this read, so that nobody had replaced it. */
  async #gotOwnPut(read: Read): Promise<boolean> {
    const seen = this.#seen.get(read) ?? [];
    const { values } = await this.#stateOf(read, seen, 'value');
    return seen.at(-1)?.operation === 'put' && values[0] === seen.at(-1)?.value;
  }

  /** @param own the writes that lay behind the read */
  async #stateOf(read: Read, own: readonly Write[], wants: Wants): Promise<Found> {
    const { key, etag = '', siblings, rule, expiresAt, node } = read;
    const hasExpired = (msOfIsoTime(expiresAt ?? '') ?? Infinity) <= this.#recording.msOf(read);
    if (siblings === 0 || hasExpired) return { values: [], lifetime: undefined, read };
    const last = own.at(-1);
    const { text: whole, cut } = valueOfKeyPreview(read);
    const isLast = agrees(cut ?? whole, last?.value, cut !== undefined);
    if (rule === 'session/own-write' && last?.operation === 'put' && siblings === 1 && isLast)
      return { ...stateOfWrite(last), expiresAt, read };
    const found = { expiresAt, lifetime: expiresAt, read };
    if (wants === 'expiry') return { ...found, values: [] };
    const shown = (wants === 'siblings' ? read.values : undefined) ?? [read];
    const texts = shown
      .flatMap((one) => valueOfKeyPreview(one).text ?? [])
      .filter((text) => !hasMask(text));
    if (texts.length === (wants === 'siblings' ? siblings : 1)) return { ...found, values: texts };
    const values = await this.#past.version(key, etag);
    if (values !== undefined) return { ...found, values };
    throw new CannotReplay(
      'not-kept',
      `The history does not have the whole value of ${key} that ${node} read.`,
    );
  }

  async query(
    reader: Reader,
    call: CallView,
    { method, options }: QueryStep,
  ): Promise<ReplayAnswer> {
    const query = parseQueryText(method === 'list' ? 'query' : method, options);
    if (!query.ok) return { status: 'misused', detail: `cloud.${method}: ${query.failure.detail}` };
    const equal = this.#recording.scans().filter((scan) => isScanOf(scan, method, query.value));
    const own = equal[0] ? reader.effects.seenUnder(call, prefixOf(equal[0])) : [];
    const nth = equal.filter(({ node }) => node === call.path)[call.count(`scan ${equal[0]?.seq}`)];
    const name = query.value.index ?? query.value.prefix ?? '';
    if (reader.isControl && nth === undefined)
      throw reader.departure(call, `calls cloud.${method} on ${name}`);
    if (reader.isControl && nth !== undefined) {
      this.#seen.set(nth, own);
      for (const row of this.#recording.rowsOf(nth))
        this.#seen.set(row, reader.effects.seenBy(call, row.key));
    }
    const segment = nth?.segment ?? reader.effects.segmentOf(call);
    const alike = (nth === undefined ? equal : [nth]).filter((scan) => {
      const seen = this.#seen.get(scan);
      return (
        (scan.segment ?? 1) === segment && seen !== undefined && basisOf(seen) === basisOf(own)
      );
    });
    const answers = await Promise.all(alike.map((scan) => this.#answerOf(scan)));
    const [values] = answers;
    if (values === undefined || !answers.every((other) => areEqualValues(other, values))) {
      const why =
        equal.length === 0
          ? 'which the run did not make'
          : 'after other writes than the run had made';
      throw new CannotReplay(
        'new-read',
        `${call.path} calls cloud.${method} with ${options.slice(0, 200)}, ${why}.`,
      );
    }
    const text = method === 'list' ? `[${values.join(',')}]` : values[0];
    reader.note(call, { kind: 'query', operation: method, name, text, seq: alike[0]?.seq });
    return { status: 'values', values };
  }

  async #answerOf(scan: Scan): Promise<readonly string[]> {
    if (scan.kind === 'keys.queried' && scan.isCount === true) return [String(scan.count)];
    const lacks = (): CannotReplay =>
      new CannotReplay(
        'not-kept',
        `The trace does not have all that ${scan.node} got for ${prefixOf(scan)}.`,
      );
    if (scan.keys.length < scan.count) throw lacks();
    if (scan.kind === 'keys.listed') return scan.keys.map((key) => JSON.stringify(key));
    const reads = new Map(this.#recording.rowsOf(scan).map((read) => [read.key, read]));
    const rows = scan.keys.map(async (key) => {
      const read = reads.get(key);
      if (read === undefined) throw lacks();
      const { values, expiresAt = '' } = await this.#stateOf(
        read,
        this.#seen.get(read) ?? [],
        'value',
      );
      return { key, value: values[0], expiresAtMs: msOfIsoTime(expiresAt) };
    });
    return [pageTexts({ rows: await Promise.all(rows), cursor: scan.next }).join('')];
  }
}
