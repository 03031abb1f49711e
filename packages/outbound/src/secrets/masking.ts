/**
 * Keeps the values of a space's secrets, and all credentials, out of the records of runs. It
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
  CREDENTIALS_PER_RUN_MAX,
  credentialsIn,
  type Failure,
  type InvocationId,
  isDistinct,
  markOfSecret,
  Mask,
  maskCredentials,
  type Masked,
  maskFailure,
  mayHaveCredential,
  PLACEHOLDER_TAG_LENGTH,
  replaceCredential,
  replaceCredentials,
  replaceSealed,
  sealedMarkOf,
  segmentOfId,
  spelledCredentials,
  spellingsOf,
  tracesOf,
  withoutSealedMarks,
} from '@stormglass/core';
import {
  type ArgumentMap,
  type InvocationAnswer,
  maskKeyedRequests,
  type ReadableSecrets,
} from '@stormglass/runtime';
import { type OpenSecret, type Secrets, stampOf } from './secrets.ts';
import { SuspectEntries } from './suspect-entries.ts';

type SecretsToMask = Pick<Secrets, 'opened' | 'placeholderOf' | 'isCurrent' | 'whenCurrent'> &
  Partial<Pick<Secrets, 'sealer'>>;

interface OfRun {
  /** The credentials that the run has met. They are sealed under any other name too. */
  readonly credentials: ReadonlySet<string>;
  readonly sealing: Mask;
  /** Masks those that cannot be sealed. */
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

const NOT_KEPT = '"[not kept]"';
/** The events of a run may come after its answer. */
const LATE_EVENTS_MS = 30_000;
/** Runs that began before a rotation still have the former value, and keys may hold it. */
const FORMER_VALUES_MAX = 64;
/** A caller chooses both its credentials and its body. Beyond this much searching, the body is left out. */
const SEARCHED_LENGTH_MAX = 2 ** 26;
/** A response may arrive after its run has ended, and nothing would then end its entry. */
const RUNS_MAX = 50_000;
const CONTROL_CHARACTER = /\p{Cc}/u;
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
  'target',
  'startAt',
]);

const maskOf = (masked: readonly Masked[]): Mask | undefined =>
  masked.length === 0 ? undefined : new Mask(masked);

const isLeftOut = ({ bodies, mask, sealing }: OfRun, json: string): boolean =>
  bodies || json.length * (mask.size + sealing.size) > SEARCHED_LENGTH_MAX;

function credentialsOf(args: ArgumentMap): readonly string[] {
  const all: string[] = [];
  for (const parameters of args.values()) {
    for (const [name, one] of parameters)
      if ('value' in one) for (const found of credentialsIn(one.value, { name })) all.push(found);
  }
  return all;
}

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

/** How the fields of one event are changed. */
interface Changes {
  /** These cannot be undone. */
  readonly masks: readonly Mask[];
  readonly bodies: boolean;
  readonly seal: (json: string) => string;
  readonly hideJson: (json: string, name: string) => string;
  readonly hideText: (text: string) => string;
}

function maskField(value: string, field: string, name: string, changes: Changes): string {
  const { masks, bodies, seal, hideJson, hideText } = changes;
  if (bodies && (field === 'arguments' || field === 'result')) return NOT_KEPT;
  // A retry must not continue with masked values.
  if (field === 'given' || field === 'requestLog')
    return masks.length > 0 || bodies ? '' : seal(value);
  if (JSON_FIELDS.has(field)) return hideJson(value, field === 'arguments' ? name : '');
  if (field !== 'keyedRequests') return TEXT_FIELDS.has(field) ? hideText(value) : value;
  const hide = (whole: string): string =>
    masks.reduce((text, mask) => mask.inText(text, true), whole);
  return seal(maskKeyedRequests(value, hide, !bodies));
}

/** @param field the name under which the value stands; all members of `arguments` count as that */
function maskFields(value: unknown, field: string, changes: Changes, own = field): unknown {
  if (typeof value === 'string') return maskField(value, field, own, changes);
  if (Array.isArray(value)) return value.map((item) => maskFields(item, field, changes));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      maskFields(member, field === 'arguments' ? field : name, changes, name),
    ]),
  );
}

export class Masking implements RunMasking {
  readonly #secrets: SecretsToMask;
  readonly #nowMs: () => number;
  readonly #maySeal: () => boolean;
  readonly #runs = new Map<InvocationId, OfRun>();
  /** When each ended run may be forgotten, earliest first. */
  readonly #ended = new Map<InvocationId, number>();
  /** The name of each value that a secret has had, oldest first. */
  readonly #known = new Map<string, string>();
  readonly #suspects = new SuspectEntries();
  #masks: Masks | undefined;

  /** @param maySeal whether every machine can decrypt a credential */
  constructor(secrets: SecretsToMask, nowMs: () => number, maySeal = (): boolean => true) {
    this.#maySeal = maySeal;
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
    // A run that waits begins again with each segment.
    this.#ended.delete(id);
    this.#add(id, credentials.map(this.unseal), bodies);
  }

  /** Like {@link beginRun}, for the credentials among the run's arguments. */
  noteArguments(id: InvocationId, args: ArgumentMap): void {
    this.#learn(id, credentialsOf(args));
  }

  noteText(segment: InvocationId, text: string): void {
    if (!mayHaveCredential(text)) return;
    const sealed: string[] = [];
    replaceSealed(text, (one) => String(sealed.push(this.unseal(sealedMarkOf(one)))));
    const ofSealed = credentialsIn(JSON.stringify(sealed), { name: 'password' });
    this.#learn(segmentOfId(segment).run, [...ofSealed, ...credentialsIn(text)]);
  }

  #learn(id: InvocationId, values: readonly string[]): void {
    if (values.length === 0) return;
    const known = this.#runs.get(id)?.credentials ?? new Set();
    const found = [...new Set(values).difference(known)];
    const room = CREDENTIALS_PER_RUN_MAX - known.size;
    if (found.length > 0 && room > 0) this.#add(id, found.slice(0, room));
  }

  #add(id: InvocationId, added: readonly string[], bodies?: boolean): void {
    const before = this.#runs.get(id);
    const credentials = new Set([...(before?.credentials ?? []), ...added]);
    const { sealed = [], masked = [] } = Object.groupBy(credentials, (one) =>
      this.#canSeal() && !CONTROL_CHARACTER.test(one) ? 'sealed' : 'masked',
    );
    const sealing = new Mask(spelledCredentials(sealed, this.#markOf));
    const mask = new Mask(spelledCredentials(masked));
    this.#runs.set(id, { credentials, sealing, mask, bodies: bodies ?? before?.bodies ?? false });
    if (this.#runs.size > RUNS_MAX) this.#runs.delete(this.#runs.keys().next().value ?? '');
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
    const { invocation } = entry;
    const run = invocation === undefined ? undefined : this.#runs.get(invocation);
    const knowsNoValue = run === undefined && this.#current().recorded === undefined;
    return knowsNoValue && !this.#suspects.has(entry) ? entry : this.#maskEvent(entry, run);
  };

  #maskEvent(entry: LogEntry, run: OfRun | undefined): LogEntry {
    const { at, kind, invocation, space, read, mergedAt, worker } = entry;
    const inUse = this.#masksOf(run).filter(({ size }) => size > 0);
    const raw = inUse.length > 0 || run !== undefined ? entry.rawText() : '';
    const masks = inUse.filter((mask) => mask.mayBeIn(raw));
    const bodies =
      run?.bodies === true &&
      (kind === RUN_LINE || kind.startsWith('function.') || kind === 'invocation.finished');
    const mayChange = (text: string): boolean =>
      bodies ||
      masks.some((mask) => mask.mayBeIn(text)) ||
      mayHaveCredential(text) ||
      run?.sealing.mayBeIn(text) === true;
    const hasKnownValue = masks.length > 0 || run?.sealing.mayBeIn(raw) === true;
    if (!bodies && !hasKnownValue && !this.#suspects.has(entry)) return entry;
    const changes: Changes = {
      ...{ masks, bodies },
      seal: (json) => this.#sealIn(run, json),
      hideJson: (json, name) => this.#hideJson(run, json, name),
      hideText: (text) => this.#hideText(run, text),
    };
    const entries = entriesOf(entry);
    const changed = entries.map((part) => {
      // Parsing is the main cost, and few events of a run line hold a credential.
      if (!mayChange(part.rawText())) return undefined;
      const partText = JSON.stringify(maskFields(part.event(), '', changes));
      return partText === part.text() ? undefined : partText;
    });
    if (changed.every((partText) => partText === undefined)) return entry;
    const texts = entries.map((part, index) => changed[index] ?? part.text());
    const text = joinedText(entry, entries, texts);
    const head = { at, kind, invocation, space, mergedAt, outcome: read?.outcome };
    const masked = encodedEntry({ ...head, text }, worker ?? '');
    return worker === undefined ? logEntry(at, { ...masked.event(), space }) : masked;
  }

  /** Credentials are sealed, since a retry needs them. */
  inArguments(id: InvocationId, args: ArgumentMap): ArgumentMap {
    const run = this.#runs.get(id);
    const masks = this.#masksOf(run);
    const hide = (json: string): string =>
      masks.reduce((text, mask) => mask.inJson(text), withoutSealedMarks(json));
    return mapArguments(args, (json, name) =>
      run !== undefined && isLeftOut(run, json) ? NOT_KEPT : this.#sealIn(run, hide(json), name),
    );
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
    const run = this.#runs.get(id);
    const change = (json: string): string =>
      run !== undefined && isLeftOut(run, json) ? NOT_KEPT : this.#hideJson(run, json);
    return {
      ...answer,
      results: new Map(Array.from(results, ([sink, json]) => [sink, json && change(json)])),
      failure: failure && maskFailure(failure, (text) => this.#hideText(run, text)),
    };
  }

  inJson(id: InvocationId, json: string): string {
    return this.#hideJson(this.#runs.get(segmentOfId(id).run), json);
  }

  inText(id: InvocationId, text: string): string {
    return this.#hideText(this.#runs.get(segmentOfId(id).run), text);
  }

  sealIn(id: InvocationId, json: string): string {
    return this.#sealIn(this.#runs.get(segmentOfId(id).run), this.seal(withoutSealedMarks(json)));
  }

  sealTextIn(id: InvocationId, text: string): string {
    const sealed = this.seal(text);
    return this.#runs.get(segmentOfId(id).run)?.sealing.inText(sealed) ?? sealed;
  }

  readonly sealArguments = (args: ArgumentMap): ArgumentMap => {
    const values = this.#canSeal() ? credentialsOf(args).slice(0, CREDENTIALS_PER_RUN_MAX) : [];
    const sealing = new Mask(spelledCredentials(values, this.#markOf));
    return mapArguments(args, (json, name) => {
      const sealed = this.seal(withoutSealedMarks(json), name);
      return json.length * sealing.size > SEARCHED_LENGTH_MAX ? sealed : sealing.inJson(sealed);
    });
  };

  sealResult(id: InvocationId, json: string, caller: string): string | undefined {
    const run = this.#runs.get(id);
    if (!this.#canSeal() || (run === undefined && !mayHaveCredential(json))) return undefined;
    const whole = this.#current().recorded?.inJson(json) ?? json;
    const isShown = !(run && isLeftOut(run, json)) && this.#hideJson(run, json) === whole;
    return isShown ? undefined : this.#secrets.sealer?.encryptText(`${caller}\n${whole}`);
  }

  unsealResult(sealed: string, caller: string): string | undefined {
    const text = this.#secrets.sealer?.decryptText(sealed);
    return text?.startsWith(`${caller}\n`) === true ? text.slice(caller.length + 1) : undefined;
  }

  #hideJson(run: OfRun | undefined, json: string, name?: string): string {
    const masked = this.#masksOf(run).reduce((text, mask) => mask.inJson(text), json);
    return maskCredentials(run?.sealing.inJson(masked) ?? masked, { name });
  }

  #hideText(run: OfRun | undefined, whole: string): string {
    const masked = this.#masksOf(run).reduce((text, mask) => mask.inText(text, true), whole);
    return maskCredentials(run?.sealing.inText(masked, true) ?? masked);
  }

  #sealIn(run: OfRun | undefined, json: string, name?: string): string {
    const sealed = replaceCredentials(json, this.#markOf, { name });
    return run?.sealing.inJson(sealed) ?? sealed;
  }

  #canSeal(): boolean {
    return this.#secrets.sealer !== undefined && this.#maySeal();
  }

  /** During a rolling upgrade the value stays, and is masked when it is read. */
  readonly #markOf = (value: string): string =>
    (this.#canSeal() ? this.#secrets.sealer?.seal(value) : undefined) ?? value;

  dropsBodies(id: InvocationId): boolean {
    return this.#runs.get(segmentOfId(id).run)?.bodies === true;
  }

  /** For text that is saved, and that a function needs whole after a restart. {@link unseal} undoes it. */
  readonly seal = (text: string, name?: string): string =>
    replaceCredentials(this.#current().seal?.inText(text) ?? text, this.#markOf, { name });

  readonly sealCredential = (value: string): string =>
    replaceCredential(this.#current().seal?.inText(value) ?? value, this.#markOf);

  readonly unseal = (sealed: string): string =>
    this.#current().unseal.reduce(
      (text, [value, mark]) => text.replaceAll(mark, () => value),
      this.#secrets.sealer?.unseal(sealed) ?? sealed,
    );

  #masksOf(run: OfRun | undefined): readonly Mask[] {
    return [this.#current().recorded, run?.mask].filter((mask) => mask !== undefined);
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
