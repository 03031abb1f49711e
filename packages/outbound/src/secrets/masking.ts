/**
 * Keeps the values of a space's secrets, and the credentials of its callers, out of the records of runs. It
 * changes nothing that a function or its caller gets, except by {@link Masking.withPlaceholders}.
 */
import {
  encodedEntry,
  entriesOf,
  type EventOfRun,
  logEntry,
  type LogEntry,
  RUN_LINE,
  RunLineWriter,
} from '@stormglass/contract';
import { mapArguments, type RunMasking, type Unrecorded } from '@stormglass/control';
import {
  type Failure,
  type InvocationId,
  isDistinct,
  markOfSecret,
  Mask,
  type Masked,
  maskFailure,
  PLACEHOLDER_TAG_LENGTH,
  segmentOfId,
  spellingsOf,
  tracesOf,
} from '@stormglass/core';
import {
  type ArgumentMap,
  type InvocationAnswer,
  maskKeyedRequests,
  type ReadableSecrets,
} from '@stormglass/runtime';
import { type OpenSecret, type Secrets, stampOf } from './secrets.ts';

type SecretsToMask = Pick<Secrets, 'opened' | 'placeholderOf' | 'isCurrent' | 'whenCurrent'>;

interface OfRun {
  readonly mask: Mask;
  readonly bodies: boolean;
}

/** All that follows from one state of the secrets. */
interface Masks {
  readonly secrets: readonly OpenSecret[];
  readonly readable: ReadableSecrets | undefined;
  readonly recorded: Mask | undefined;
  readonly incoming: Mask | undefined;
  readonly seal: Mask | undefined;
  readonly unseal: readonly Masked[];
}

const CREDENTIAL_MARK = '[masked]';
const NOT_KEPT = '"[not kept]"';
/** The events of a run may come after its answer. */
const LATE_EVENTS_MS = 30_000;
/** Runs that began before a rotation still have the former value, and keys may hold it. */
const FORMER_VALUES_MAX = 64;
/** A caller chooses both its credentials and its body. Beyond this much searching, the body is left out. */
const SEARCHED_LENGTH_MAX = 2 ** 26;
const JSON_FIELDS = new Set(['arguments', 'result', 'preview']);
const TEXT_FIELDS = new Set([
  'text',
  'url',
  'name',
  'code',
  'message',
  'stack',
  'detail',
  'cause',
  'because',
  'idempotencyKey',
  'body',
]);

const maskOf = (masked: readonly Masked[]): Mask | undefined =>
  masked.length === 0 ? undefined : new Mask(masked);

const isLeftOut = ({ bodies, mask }: OfRun, json: string): boolean =>
  bodies || json.length * mask.size > SEARCHED_LENGTH_MAX;

/** The text of an entry whose events have these texts in place of their own. */
function joinedText(
  { at, kind, invocation = '' }: LogEntry,
  events: readonly LogEntry[],
  texts: readonly string[],
): string {
  if (kind !== RUN_LINE) return texts.join('');
  const line = new RunLineWriter(at, { invocation });
  for (const [index, event] of events.entries()) {
    const masked: EventOfRun = JSON.parse(texts[index] ?? '');
    // An event that could not be read is a log line by now, and keeps the letter that it came with.
    line.add(event.at, masked, event.read?.outcome ?? event.kind);
  }
  return line.head;
}

/** @param field the name under which the value stands; all members of `arguments` count as that */
function maskFields(
  value: unknown,
  field: string,
  masks: readonly Mask[],
  bodies: boolean,
): unknown {
  if (typeof value === 'string') {
    if (bodies && (field === 'arguments' || field === 'result')) return NOT_KEPT;
    // A retry must not continue with masked values.
    if (field === 'given' || field === 'requestLog') return '';
    if (JSON_FIELDS.has(field)) return masks.reduce((json, mask) => mask.inJson(json), value);
    const hide = (whole: string): string =>
      masks.reduce((text, mask) => mask.inText(text, true), whole);
    if (field === 'keyedRequests') return maskKeyedRequests(value, hide, !bodies);
    return TEXT_FIELDS.has(field) ? hide(value) : value;
  }
  if (Array.isArray(value)) return value.map((item) => maskFields(item, field, masks, bodies));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      maskFields(member, field === 'arguments' ? field : name, masks, bodies),
    ]),
  );
}

export class Masking implements RunMasking {
  readonly #secrets: SecretsToMask;
  readonly #nowMs: () => number;
  readonly #runs = new Map<InvocationId, OfRun>();
  /** When each ended run may be forgotten, earliest first. */
  readonly #ended = new Map<InvocationId, number>();
  /** The name of each value that a secret has had, oldest first. */
  readonly #known = new Map<string, string>();
  #masks: Masks | undefined;

  constructor(secrets: SecretsToMask, nowMs: () => number) {
    this.#secrets = secrets;
    this.#nowMs = nowMs;
  }

  /** Whether the secrets have reached this machine. No run may begin before. */
  get isReady(): boolean {
    return this.#secrets.isCurrent;
  }

  whenReady(): Promise<Failure | undefined> {
    return this.#secrets.whenCurrent();
  }

  /** The values that functions get. `undefined` if there are none. */
  get readable(): ReadableSecrets | undefined {
    return this.#current().readable;
  }

  get secretsStamp(): string | undefined {
    const { secrets } = this.#current();
    return secrets.length === 0 ? undefined : stampOf(secrets);
  }

  /** The arguments with placeholders for the values of secrets that functions may not read. */
  readonly withPlaceholders = (args: ArgumentMap): ArgumentMap => {
    const { incoming } = this.#current();
    return incoming === undefined ? args : mapArguments(args, (json) => incoming.inJson(json));
  };

  /** Holds from now until a while after {@link endRun}. */
  beginRun(id: InvocationId, { credentials, bodies }: Unrecorded): void {
    const masked = credentials.flatMap((credential) =>
      spellingsOf(credential).map((text) => [text, CREDENTIAL_MARK] as const),
    );
    // A run that waits begins again with each segment.
    this.#ended.delete(id);
    this.#runs.set(id, { mask: new Mask(masked), bodies });
  }

  endRun(id: InvocationId): void {
    if (this.#runs.size === 0) return;
    if (this.#runs.has(id)) this.#ended.set(id, this.#nowMs() + LATE_EVENTS_MS);
    this.#forgetEnded();
  }

  /** Whether events may still come that only this machine can mask. */
  hasRuns(): boolean {
    this.#forgetEnded();
    return this.#runs.size > 0;
  }

  #forgetEnded(): void {
    const nowMs = this.#nowMs();
    for (const [ended, untilMs] of this.#ended) {
      if (untilMs > nowMs) return;
      this.#ended.delete(ended);
      this.#runs.delete(ended);
    }
  }

  /** The same entry, unless it has something to mask. */
  readonly inEvent = (entry: LogEntry): LogEntry => {
    const { at, kind, invocation, space, read, mergedAt, worker } = entry;
    const run = invocation === undefined ? undefined : this.#runs.get(invocation);
    if (run === undefined && this.#current().recorded === undefined) return entry;
    const raw = entry.rawText();
    const masks = this.#masksOf(run).filter((mask) => mask.mayBeIn(raw));
    const bodies =
      run?.bodies === true &&
      (kind === RUN_LINE || kind.startsWith('function.') || kind === 'invocation.finished');
    if (masks.length === 0 && !bodies) return entry;
    const entries = entriesOf(entry);
    const changed = entries.map((part) => {
      // Parsing is the main cost, and few events of a run line hold a credential.
      if (!bodies && !masks.some((mask) => mask.mayBeIn(part.rawText()))) return undefined;
      const partText = JSON.stringify(maskFields(part.event(), '', masks, bodies));
      return partText === part.text() ? undefined : partText;
    });
    if (changed.every((partText) => partText === undefined)) return entry;
    const texts = entries.map((part, index) => changed[index] ?? part.text());
    const text = joinedText(entry, entries, texts);
    const head = { at, kind, invocation, space, mergedAt, outcome: read?.outcome };
    const masked = encodedEntry({ ...head, text }, worker ?? '');
    return worker === undefined ? logEntry(at, { ...masked.event(), space }) : masked;
  };

  inArguments(id: InvocationId, args: ArgumentMap): ArgumentMap {
    const change = this.#valueChangeOf(id);
    return change === undefined ? args : mapArguments(args, change);
  }

  dropsArguments(id: InvocationId, args: ArgumentMap): boolean {
    const run = this.#runs.get(id);
    if (run === undefined) return false;
    return args
      .values()
      .flatMap((parameters) => parameters.values())
      .some((one) => 'value' in one && isLeftOut(run, one.value));
  }

  inAnswer(answer: InvocationAnswer): InvocationAnswer {
    const { invocation: id, failure, results } = answer;
    const change = this.#valueChangeOf(id);
    if (change === undefined) return answer;
    const masks = this.#masksOf(this.#runs.get(id));
    const hide = (text: string): string =>
      masks.reduce((masked, mask) => mask.inText(masked, true), text);
    return {
      ...answer,
      results: new Map(Array.from(results, ([sink, json]) => [sink, json && change(json)])),
      failure: failure && maskFailure(failure, hide),
    };
  }

  inJson(id: InvocationId, json: string): string {
    return this.#masksOf(this.#runs.get(segmentOfId(id).run)).reduce(
      (text, mask) => mask.inJson(text),
      json,
    );
  }

  inText(id: InvocationId, text: string): string {
    return this.#masksOf(this.#runs.get(segmentOfId(id).run)).reduce(
      (one, mask) => mask.inText(one, true),
      text,
    );
  }

  dropsBodies(id: InvocationId): boolean {
    return this.#runs.get(segmentOfId(id).run)?.bodies === true;
  }

  /** For text that is saved, and that a function needs whole after a restart. {@link unseal} undoes it. */
  readonly seal = (text: string): string => this.#current().seal?.inText(text) ?? text;

  readonly unseal = (sealed: string): string =>
    this.#current().unseal.reduce(
      (text, [value, mark]) => text.replaceAll(mark, () => value),
      sealed,
    );

  #masksOf(run: OfRun | undefined): readonly Mask[] {
    return [this.#current().recorded, run?.mask].filter((mask) => mask !== undefined);
  }

  #valueChangeOf(id: InvocationId): ((json: string) => string) | undefined {
    const run = this.#runs.get(id);
    if (run?.bodies === true) return () => NOT_KEPT;
    if (this.#masksOf(run).length === 0) return undefined;
    return (json) => (run !== undefined && isLeftOut(run, json) ? NOT_KEPT : this.inJson(id, json));
  }

  #current(): Masks {
    const secrets = this.#secrets.opened();
    if (this.#masks?.secrets !== secrets) this.#masks = this.#make(secrets);
    return this.#masks;
  }

  #make(secrets: readonly OpenSecret[]): Masks {
    const { placeholderOf } = this.#secrets;
    const readable = new Map<string, string>();
    const incoming: Masked[] = [];
    const sealed: Masked[] = [];
    for (const { name, value: opened, readable: isReadable = false } of secrets) {
      if (!opened.ok) continue;
      const { value } = opened;
      if (isReadable) readable.set(name, value);
      // Where functions cannot read such a value, it appears in their data only by chance.
      else if (!isDistinct(value)) continue;
      this.#known.delete(value);
      this.#known.set(value, name);
      for (const text of isDistinct(value) ? spellingsOf(value) : []) {
        // The tag signs the text, so no caller can make a mark that becomes the value.
        const tag = placeholderOf(`sealed ${text}`).slice(-PLACEHOLDER_TAG_LENGTH);
        if (isReadable) sealed.push([text, markOfSecret(`${name} ${tag}`)]);
        else incoming.push([text, placeholderOf(name)]);
      }
    }
    for (const value of this.#known.keys())
      if (this.#known.size > secrets.length + FORMER_VALUES_MAX) this.#known.delete(value);
    const recorded = [...this.#known].flatMap(([value, name]) =>
      tracesOf(value, markOfSecret(name)),
    );
    return {
      secrets,
      readable: readable.size === 0 ? undefined : readable,
      recorded: maskOf(recorded),
      incoming: maskOf(incoming),
      seal: maskOf(sealed),
      unseal: sealed,
    };
  }
}
