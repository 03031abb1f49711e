/**
 * A run line: events of one run and one turn of a worker, as one text that only a reader expands.
 *
 * The text is `{"events":"s**f","fields":[…]}`, and then after each tab the version of one plain hit.
 * `events` has a letter for each event, so that the log counts and numbers them without parsing. For each
 * event, `fields` has:
 *
 * 1. its microseconds after the line's `at`;
 * 2. a bit for each field of its kind that it has; 0 if the whole event follows as an object instead;
 * 3. a bit for each of those whose value is not the last one of that name in the line, and these values.
 *
 * The plain hits of one get have this once. Their number follows, and their `required` by index, or 0.
 *
 * This is a stored format. Letters and fields may be appended with a new version of it, but never changed.
 */
import type { EventKind, RuntimeEvent } from './runtime-event.ts';

export type ReadOutcome = Extract<RuntimeEvent, { kind: 'cache.read' }>['outcome'];

/** Stands where the line of a single event has its kind. */
export const RUN_LINE = 'run-line';
export const HIT_SEPARATOR = '\t';
export const PLAIN_HIT = '*';

export interface LineEvent {
  readonly kind: EventKind;
  readonly outcome?: ReadOutcome | undefined;
  /**
   * In the order in which roles emit them. An event with another field, or another order, is kept whole. So
   * are those with `dropped` or `values`, which the history seeks in the text.
   */
  readonly fields: string;
}

const OF_NODE = 'invocation attempt node worker executor';
const PIN = 'worker key version invocation attempt';
const READ =
  `${OF_NODE} key outcome version siblings lattice etag preview rule required found held together ` +
  'allSiblings validated arrival from bytes durationUs commitsAfter line raised expiresAt';

/** The meaning of each letter. */
export const lineEvents: Readonly<Record<string, LineEvent>> = {
  s: { kind: 'function.started', fields: `${OF_NODE} function arguments retry dag items given` },
  f: {
    kind: 'function.finished',
    fields: `${OF_NODE} function durationUs status result error retry clock usedSeed`,
  },
  k: { kind: 'function.skipped', fields: `${OF_NODE} because parameter from` },
  t: {
    kind: 'function.triggered',
    fields:
      'invocation attempt worker executor from to bytes readSet dependencies writes writeCount taken edges',
  },
  [PLAIN_HIT]: { kind: 'cache.read', outcome: 'hit', fields: READ },
  h: { kind: 'cache.read', outcome: 'hit', fields: READ },
  m: { kind: 'cache.read', outcome: 'miss', fields: READ },
  u: { kind: 'cache.read', outcome: 'upstream', fields: READ },
  w: {
    kind: 'cache.write',
    fields:
      `${OF_NODE} key version dependencies dependencyCount before operation ttlMs validated lattice ` +
      'added preview bytes line',
  },
  p: { kind: 'cache.pinned', fields: PIN },
  r: { kind: 'cache.released', fields: PIN },
};

/** A run line in its parts. */
export interface RunLine {
  /** A letter of {@link lineEvents} for each event. */
  readonly letters: string;
  /** The text before the first tab. */
  readonly head: string;
  /** For each plain hit, the JSON text of the fields that its key and version decide. */
  readonly hits: readonly string[];
}

const LETTERS = /^\{"events":"([sfkt*hmuwpr]+)"/u;

/** `undefined` unless the text begins as a run line does. */
export const lettersOf = (head: string): string | undefined => LETTERS.exec(head)?.[1];

export const textOfRunLine = ({ head, hits }: Omit<RunLine, 'letters'>): string =>
  hits.length === 0 ? head : `${head}${HIT_SEPARATOR}${hits.join(HIT_SEPARATOR)}`;

/** The number of reads with each outcome; `undefined` if there are none. */
export function readCountsOf(letters: string): Record<ReadOutcome, number> | undefined {
  let counts: Record<ReadOutcome, number> | undefined;
  for (const letter of letters) {
    const outcome = lineEvents[letter]?.outcome;
    if (outcome !== undefined) (counts ??= { hit: 0, miss: 0, upstream: 0 })[outcome] += 1;
  }
  return counts;
}

/**
 * Whether a search for this text in the lines of single events would miss it in run lines, where the kinds
 * and the names of fields are not written out. A key keeps its name: it is written as `{"key":…}`.
 */
export function isHiddenInRunLines(part: string): boolean {
  const name = /^"(\w+)":/u.exec(part)?.[1];
  if (name === 'key') return false;
  return Object.values(lineEvents).some(({ kind, fields }) =>
    name === undefined ? part.includes(kind) : `kind ${fields}`.split(' ').includes(name),
  );
}

export interface ExpandedEvent extends Pick<LineEvent, 'kind' | 'outcome'> {
  readonly at: number;
  /** As the role knows it, so with the number of a later segment. */
  readonly invocation: string;
  /** The JSON text of the event as it was emitted, without `space`. Empty if the line is damaged there. */
  readonly text: string;
}

type Fields = Record<string, unknown>;

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

function valuesOf(head: string): readonly unknown[] {
  try {
    const { fields }: Fields = JSON.parse(head);
    return Array.isArray(fields) ? fields : [];
  } catch {
    return [];
  }
}

const namesByFields = new Map<string, readonly string[]>();

export function namesOf({ fields }: LineEvent): readonly string[] {
  const names = namesByFields.get(fields) ?? fields.split(' ');
  namesByFields.set(fields, names);
  return names;
}

/**
 * A line names a value once, and all its events may repeat it. Events beyond this many characters of
 * repetition read as damaged. The keys and previews of a full line take a fraction of it.
 */
const REPEATED_LENGTH_MAX = 32 * 1024 * 1024;

/** One event for each letter, whatever else the line has. Nothing is validated here. */
export function expandRunLine(at: number, run: string, line: RunLine): readonly ExpandedEvent[] {
  const values = valuesOf(line.head).values();
  const hits = line.hits.values();
  const next = (): unknown => values.next().value;
  const nextNumber = (): number => {
    const value = next();
    return typeof value === 'number' && Number.isSafeInteger(value) ? value : 0;
  };
  const last: Fields = { invocation: run };
  const nextEvent = (meaning: LineEvent): unknown => {
    const present = nextNumber();
    if (present === 0) return next();
    const changed = nextNumber();
    const event: Fields = { kind: meaning.kind };
    for (const [bit, name] of namesOf(meaning).entries()) {
      if ((present & (1 << bit)) === 0) continue;
      if ((changed & (1 << bit)) !== 0) {
        const value = next();
        last[name] = name === 'key' && isFields(value) ? value[name] : value;
      }
      event[name] = last[name];
    }
    return event;
  };
  const events: ExpandedEvent[] = [];
  let room = line.head.length + REPEATED_LENGTH_MAX;
  for (let meaning; (meaning = lineEvents[line.letters.charAt(events.length)]) !== undefined;) {
    const afterUs = next();
    const event = nextEvent(meaning);
    const id = isFields(event) ? event['invocation'] : undefined;
    const lineEvent = {
      at: typeof afterUs === 'number' && Number.isFinite(at + afterUs) ? at + afterUs : at,
      kind: meaning.kind,
      outcome: meaning.outcome,
      invocation: typeof id === 'string' && (id === run || id.startsWith(`${run}~`)) ? id : run,
      text: room > 0 && isFields(event) ? JSON.stringify(event) : '',
    };
    if (line.letters[events.length] !== PLAIN_HIT) {
      room -= lineEvent.text.length;
      events.push(lineEvent);
      continue;
    }
    const [count, required] = [nextNumber(), next()];
    let index = 0;
    do {
      const vector = isFields(required) ? required[index] : undefined;
      const text = textOfHit(room > 0 ? lineEvent.text : '', hits.next().value, vector);
      room -= lineEvent.text.length;
      events.push({ ...lineEvent, text });
      index += 1;
    } while (index < count && line.letters[events.length] === PLAIN_HIT);
  }
  return events;
}

/** The key and the rule, which `required` follows. */
const START_OF_HIT = /^"key":"(?:[^"\\]|\\.)*","rule":"[^"]*",/u;

function textOfHit(shared: string, hit: string | undefined, required: unknown): string {
  if (shared === '' || hit === undefined) return '';
  const own =
    required === undefined
      ? hit
      : hit.replace(START_OF_HIT, (start) => `${start}"required":${JSON.stringify(required)},`);
  return `${shared.slice(0, -1)},${own}}`;
}
