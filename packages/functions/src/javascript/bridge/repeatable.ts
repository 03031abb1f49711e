/**
 * `Date`, `Math.random` and UUIDs that a restart can repeat (docs/internals/runs.md#time-and-randomness).
 * A module's top level gets the real clock and real randomness, because it runs only in a new instance, and
 * would shift the values of that instance's first call.
 */
import type { EarlierClock } from '@stormglass/runtime';
import { askRepeatable, beforeEachRequest, currentSlot } from './host.ts';
import { defineProperty, imul, now, parse, slice, toNumber } from './primordials.ts';

/** As `CLOCK_CHANGES_MAX`, which the bridge cannot import. */
const CHANGES_MAX = 1_000;
/** A clock that stays behind advances after this many readings. */
const READINGS_PER_MS = 1_000;

const RealDate = Date;
const { construct } = Reflect;
const { random: realRandom } = Math;

export interface CallClock {
  readonly read: () => number;
  /** The readings since the last `take`, as JSON text. `undefined` if there are none. */
  readonly take: () => string | undefined;
}

export function callClock(earlier: EarlierClock | undefined, realMs: () => number): CallClock {
  // The position in the earlier readings.
  let at = 0;
  let used = 0;
  let lastMs = 0;
  // The readings that have not been taken. The last `count` of them gave `ms`.
  let text = '';
  let changes = 0;
  let ms = 0;
  let count = 0;
  const next = (): number => {
    if (earlier === undefined) return realMs();
    used += 1;
    const change = at < earlier.readings.length ? earlier.readings[at] : undefined;
    if (change === undefined)
      return earlier.staysBehind && at > 0
        ? lastMs + (used - (used % READINGS_PER_MS)) / READINGS_PER_MS
        : realMs();
    lastMs = change[0];
    if (used >= change[1]) {
      at += 1;
      used = 0;
    }
    return lastMs;
  };
  const closeChange = (): void => {
    if (count > 0 && changes <= CHANGES_MAX) text += `${text === '' ? '' : ','}[${ms},${count}]`;
    count = 0;
  };
  return {
    read: () => {
      const reading = next();
      if (reading !== ms) {
        closeChange();
        changes += 1;
        ms = reading;
      }
      count += 1;
      return reading;
    },
    take: () => {
      closeChange();
      const taken = text;
      text = '';
      return taken === '' ? undefined : `[${taken}]`;
    },
  };
}

/** The generator sfc32, with 53 bits in each number. @param hex at least 32 random digits */
export function seededRandom(hex: string): () => number {
  const word = (at: number): number => toNumber(`0x${slice(hex, 8 * at, 8 * at + 8)}`) | 0;
  let a = word(0);
  let b = word(1);
  let c = word(2);
  let d = word(3);
  const next = (): number => {
    const sum = (((a + b) | 0) + d) | 0;
    d = (d + 1) | 0;
    a = b ^ (b >>> 9);
    b = imul(c, 9);
    c = (((c << 21) | (c >>> 11)) + sum) | 0;
    return sum >>> 0;
  };
  return () => ((next() >>> 5) * 2 ** 26 + (next() >>> 6)) / 2 ** 53;
}

/** A UUID of version 4. @param hex at least 32 random digits */
export function uuidOf(hex: string): string {
  const variant = toNumber(`0x${slice(hex, 16, 17)}`) & 3;
  const middle = `4${slice(hex, 13, 16)}-${slice('89ab', variant, variant + 1)}${slice(hex, 17, 20)}`;
  return `${slice(hex, 0, 8)}-${slice(hex, 8, 12)}-${middle}-${slice(hex, 20, 32)}`;
}

/** The instance's present call, and what it has used so far. */
let slot = -1;
let clock: CallClock | undefined;
let random: (() => number) | undefined;
let uuids = 0;

export function beginCall(begun: number): void {
  slot = begun;
  clock = undefined;
  random = undefined;
  uuids = 0;
}

/** Call before the host hears anything else of the call. */
export function reportClock(): void {
  const readings = clock?.take();
  if (readings !== undefined) askRepeatable(slot, 'readings', readings);
}

function readClock(): number {
  if (slot !== currentSlot()) return now();
  if (clock === undefined) {
    const earlier = askRepeatable(slot, 'clock', '');
    clock = callClock(earlier === undefined ? earlier : (parse(earlier) as EarlierClock), now);
  }
  return clock.read();
}

function drawNumber(): number {
  if (slot !== currentSlot()) return realRandom();
  if (random === undefined) {
    const hex = askRepeatable(slot, 'draw', 'random');
    random = hex === undefined ? realRandom : seededRandom(hex);
  }
  return random();
}

/** `undefined` if the UUID is not to be repeated. */
export function drawUuid(): string | undefined {
  if (slot !== currentSlot()) return undefined;
  uuids += 1;
  const hex = askRepeatable(slot, 'draw', `uuid ${uuids}`);
  return hex && uuidOf(hex);
}

function define(owner: object, name: string, value: unknown): void {
  void defineProperty(owner, name, { value, writable: true, configurable: true });
}

/** Replaces the realm's `Date` and `Math.random`. Runs before any user code. */
export function replaceSources(): void {
  beforeEachRequest(reportClock);
  const RepeatableDate = function Date(...values: readonly unknown[]): unknown {
    const target: unknown = new.target;
    if (typeof target !== 'function') return new RealDate(readClock()).toString();
    const isPlain = target === RepeatableDate;
    if (isPlain && values.length === 0) return new RealDate(readClock());
    return construct(
      RealDate,
      values.length === 0 ? [readClock()] : values,
      isPlain ? RealDate : target,
    );
  };
  void defineProperty(RepeatableDate, 'prototype', { value: RealDate.prototype, writable: false });
  void defineProperty(RepeatableDate, 'length', { value: RealDate.length });
  const sources = { now: (): number => readClock(), random: (): number => drawNumber() };
  define(RepeatableDate, 'now', sources.now);
  define(RepeatableDate, 'parse', RealDate.parse);
  define(RepeatableDate, 'UTC', RealDate.UTC);
  define(RealDate.prototype, 'constructor', RepeatableDate);
  define(globalThis, 'Date', RepeatableDate);
  define(Math, 'random', sources.random);
}
