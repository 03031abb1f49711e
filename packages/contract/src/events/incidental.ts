/**
 * Decides which differences between two runs are incidental: those that remain only because the runs were
 * given other names, drew other UUIDs, or ran at other times.
 */
import type { RunFacts } from './run-facts.ts';

export interface Difference {
  readonly path: string;
  readonly a?: unknown;
  readonly b?: unknown;
}

type Side = 'a' | 'b';

export interface Exchange {
  /**
   * Replaces what is peculiar to one run by a stand-in, which is the same for its counterpart in the other.
   */
  readonly neutral: (side: Side, text: string) => string;
  /** Whether two times lie equally far from readings of the runs' clocks. */
  readonly isShifted: (aMs: number, bMs: number, toleranceMs: number) => boolean;
}

export const NO_EXCHANGE: Exchange = { neutral: (_side, text) => text, isShifted: () => false };

const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/gu;
const ISO_TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)?/gu;
const OUTPUTS = new Set(['write', 'request', 'start', 'result']);
/** Smaller numbers are no times since 1970: in seconds, this is the year 2001. */
const SECONDS_MIN = 1e9;
const MS_MIN = 1e12;

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const hasZone = (time: string): boolean => /(?:Z|[+-]\d\d:\d\d)$/u.test(time);
// oxlint-disable-next-line no-restricted-globals -- parses a given time, and reads no clock
const msOf = (time: string): number => Date.parse(hasZone(time) ? time : `${time}Z`);

function isIncidental(exchange: Exchange, a: unknown, b: unknown): boolean {
  if (typeof a === 'number' && typeof b === 'number') {
    const least = Math.min(a, b);
    if (least >= MS_MIN) return exchange.isShifted(a, b, 1);
    return least >= SECONDS_MIN && exchange.isShifted(a * 1_000, b * 1_000, 1_000);
  }
  if (typeof a !== 'string' || typeof b !== 'string') return false;
  const [first, second] = [exchange.neutral('a', a), exchange.neutral('b', b)];
  if (first === second) return true;
  if (first.replaceAll(ISO_TIME, '') !== second.replaceAll(ISO_TIME, '')) return false;
  const others = second.match(ISO_TIME) ?? [];
  const times = first.match(ISO_TIME) ?? [];
  return (
    times.length === others.length &&
    times.every((time, at) => {
      const other = others[at] ?? '';
      return (
        time === other ||
        exchange.isShifted(msOf(time), msOf(other), time.includes('.') ? 1 : 1_000)
      );
    })
  );
}

/** The places at which two values differ, apart from incidental ones. */
export function* differencesOf(
  exchange: Exchange,
  a: unknown,
  b: unknown,
  path = '',
): Generator<Difference> {
  if (a === b) return;
  if (!isObject(a) || !isObject(b) || Array.isArray(a) !== Array.isArray(b)) {
    if (!isIncidental(exchange, a, b)) yield { path, a, b };
    return;
  }
  const unmatched = new Map(
    Object.keys(b).flatMap((name) =>
      Object.hasOwn(a, name) ? [] : [[exchange.neutral('b', name), name] as const],
    ),
  );
  const inner = (name: string): string => (path === '' ? name : `${path}.${name}`);
  for (const [name, value] of Object.entries(a)) {
    const neutral = Object.hasOwn(b, name) ? undefined : exchange.neutral('a', name);
    const other = neutral === undefined ? name : unmatched.get(neutral);
    if (neutral !== undefined) unmatched.delete(neutral);
    yield* differencesOf(exchange, value, other === undefined ? undefined : b[other], inner(name));
  }
  for (const name of unmatched.values())
    if (b[name] !== undefined) yield { path: inner(name), b: b[name] };
}

/** The order of an object's members makes no difference. */
export const areEqualValues = (a: unknown, b: unknown): boolean =>
  differencesOf(NO_EXCHANGE, a, b).next().done === true;

/** The UUIDs that the run has made itself, by the call that first shows them, and their order there. */
function ownUuidsOf({ facts, inputs }: RunFacts): ReadonlyMap<string, string> {
  const seen = new Set(JSON.stringify(inputs ?? null).match(UUID));
  const own = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const { node, kind, name = '', text = '', cut = '' } of facts) {
    // The name of a read is the call's own, and so is the input of a callee.
    const made = OUTPUTS.has(kind) || kind === 'input' ? `${name} ${text} ${cut}` : name;
    for (const uuid of made.match(UUID) ?? []) {
      if (seen.has(uuid)) continue;
      seen.add(uuid);
      counts.set(node, (counts.get(node) ?? 0) + 1);
      own.set(uuid, `uuid ${node} ${counts.get(node)}`);
    }
    for (const uuid of `${text} ${cut}`.match(UUID) ?? []) seen.add(uuid);
  }
  return own;
}

/** Replaces only whole words, so that the name `a` leaves `amount` alone. */
function replacerOf(standIns: ReadonlyMap<string, string>): (text: string) => string {
  if (standIns.size === 0) return (text) => text;
  const choices = [...standIns.keys()]
    .toSorted((x, y) => y.length - x.length)
    .map((text) => text.replaceAll(/[$()*+./?[\\\]^{|}]/gu, '\\$&'));
  const pattern = new RegExp(`(?<![\\p{L}\\d])(?:${choices.join('|')})(?![\\p{L}\\d])`, 'gu');
  return (text) => text.replaceAll(pattern, (found) => `\0${standIns.get(found)}\0`);
}

/** Longer strings are texts and no names, and are exchanged only as a whole. */
const NAME_LENGTH_MAX = 200;
const NAMES_MAX = 200;

export function exchangeBetween(a: RunFacts, b: RunFacts): Exchange {
  const standIns = { a: new Map(ownUuidsOf(a)), b: new Map(ownUuidsOf(b)) };
  const wholes = { a: new Map<string, string>(), b: new Map<string, string>() };
  const pairs = [
    { path: 'run', a: a.id, b: b.id },
    ...differencesOf(NO_EXCHANGE, a.inputs, b.inputs),
  ];
  for (const [at, pair] of pairs.entries()) {
    if (typeof pair.a !== 'string' || typeof pair.b !== 'string' || pair.a === '' || pair.b === '')
      continue;
    const isName = at < NAMES_MAX && Math.max(pair.a.length, pair.b.length) <= NAME_LENGTH_MAX;
    const target = isName ? standIns : wholes;
    if (target.a.has(pair.a) || target.b.has(pair.b)) continue;
    target.a.set(pair.a, `input ${at}`);
    target.b.set(pair.b, `input ${at}`);
  }
  const replace = { a: replacerOf(standIns.a), b: replacerOf(standIns.b) };
  const shiftsAt = (path: string): number[] => {
    const others = b.clocks.get(path) ?? [];
    const own = a.clocks.get(path) ?? [];
    // A call's clock ticks between other readings in each run, so any two of its readings may correspond.
    return own.flatMap((ms) => others.map((other) => ms - other));
  };
  const shifts = new Set([...a.clocks.keys()].flatMap(shiftsAt));
  return {
    neutral: (side, text) => wholes[side].get(text) ?? replace[side](text),
    isShifted: (aMs, bMs, toleranceMs) =>
      shifts.values().some((shift) => Math.abs(aMs - bMs - shift) < toleranceMs),
  };
}
