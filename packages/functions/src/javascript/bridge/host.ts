/**
 * The bridge's calls to the host: requests with their pending replies, log lines, and outcomes. Only
 * primitives and copied arrays of primitives cross in either direction, besides the leaves of decode.ts.
 */
import type { CloudRequestType } from '@stormglass/core';
import { decode } from './decode.ts';
import { format, shorten, TEXT_LENGTH_MAX } from './inspect.ts';
import {
  type AwaitedWaits,
  flagOfWait,
  flagOfWrites,
  LEFT,
  noteWait,
  noteWrite,
  type Wait,
} from './left-work.ts';
import { apply, asArray, ErrorConstructor, list, PromiseConstructor } from './primordials.ts';
import { asRefusal, refusal } from './refusal.ts';
import { noteData, notePassed } from './data-objects.ts';

/**
 * The host's synchronous reply to a request:
 * - a number: the ticket under which the reply will be delivered
 * - `undefined`: done, or no value
 * - a string: one value
 * - an array: a tag and its strings
 */
export type DirectReply =
  | number
  | string
  | undefined
  | readonly [string, ...(string | undefined)[]];

/**
 * A method of `cloud`, as the bridge names it to the host. `-too` marks a read that belongs to the one
 * before it, `-many` an operand that crosses as one JSON array, and `-validated` a half of an update.
 * `get-expiry` is `cloud.expiresAt`. `abort` gives up a `fetch`, and `read` takes its streamed body.
 * `chunk` is a step of the call's own response.
 */
export type Operation =
  | CloudRequestType
  | 'get-too'
  | 'get-shared'
  | 'siblings-too'
  | 'merge-many'
  | 'get-validated'
  | 'get-expiry'
  | 'put-validated'
  | 'abort'
  | 'read'
  | 'chunk';

export interface HostCalls {
  readonly request: (
    slot: number,
    operation: Operation,
    /** In the function's source; 0 if unknown. */
    line: number,
    ...texts: readonly (number | string | undefined)[]
  ) => DirectReply;
  /**
   * A secret's placeholder, or its value if it is readable; `undefined` for a name that no secret can have.
   */
  readonly placeholder: (name: string) => string | undefined;
  /**
   * `clock` gives the call's `EarlierClock` as JSON, `readings` reports clock readings as JSON, and `draw`
   * gives the random digits that have this name in the call. Absent if the host repeats nothing.
   */
  readonly repeatable?:
    | ((slot: number, what: 'clock' | 'readings' | 'draw', text: string) => string | undefined)
    | undefined;
  /** Returns whether the call may log further lines. */
  readonly log: (slot: number, level: string, text: string) => boolean;
  /**
   * Ends a call: `returned` with the result's JSON, or `threw` with the error's JSON and problem type.
   * Only a call that streams may first say `closed`, when its web stream is closed or cancelled.
   */
  readonly settle: (slot: number, tag: string, ...texts: readonly (string | undefined)[]) => void;
}

const NOT_ASKED = 'The platform could not be called, perhaps because of deep recursion.';

let host: HostCalls | undefined;

/** By slot, whether its call has read `cloud.invocation.key`. Its requests then count as sending that. */
export const hasReadKey = { __proto__: null } as unknown as Record<number, true | undefined>;

/** Set by `cloud.invocation.startedAt`. The Lab reports it, because its result then depends on the date. */
export const startTime = { wasRead: false };

export function connectHost(calls: HostCalls): void {
  host = calls;
}

function call<Name extends keyof HostCalls>(name: Name): HostCalls[Name] {
  if (host === undefined) throw refusal('internal', 'The function is not connected.');
  return host[name];
}

let beforeRequest: (() => void) | undefined;

/** Also runs before a call is settled. */
export function beforeEachRequest(action: () => void): void {
  beforeRequest = action;
}

export const askRepeatable: NonNullable<HostCalls['repeatable']> = (slot, what, text) => {
  try {
    return call('repeatable')?.(slot, what, text);
  } catch {
    throw refusal('internal', NOT_ASKED);
  }
};

/** Replaces any exception from the host, whose details user code must not see. */
function callHost(
  slot: number,
  operation: Operation,
  line: number,
  texts: readonly (number | string | undefined)[],
): DirectReply {
  beforeRequest?.();
  const values = list<unknown>();
  values[0] = slot;
  values[1] = operation;
  values[2] = line;
  for (let index = 0; index < texts.length; index += 1) values[index + 3] = texts[index];
  try {
    return apply(call('request'), undefined, values) as DirectReply;
  } catch {
    throw refusal('internal', NOT_ASKED);
  }
}

export function askPlaceholder(name: string): string | undefined {
  try {
    return call('placeholder')(name);
  } catch {
    throw refusal('internal', NOT_ASKED);
  }
}

export function settle(slot: number, tag: string, ...texts: readonly (string | undefined)[]): void {
  beforeRequest?.();
  const values = list<unknown>();
  values[0] = slot;
  values[1] = tag;
  for (let index = 0; index < texts.length; index += 1) values[index + 2] = texts[index];
  apply(call('settle'), undefined, values);
}

type Texts = readonly (string | undefined)[];

/** Converts a reply to the value that user code receives. */
export type Read<Value> = (tag: string, texts: Texts) => Value;

interface Pending extends Wait {
  readonly slot: number;
  readonly isWork: boolean;
  readonly isWait: boolean;
  readonly resolve: (tag: string, texts: Texts) => void;
}

/** By ticket. */
const pending = { __proto__: null } as unknown as Record<number, Pending>;

const WRITES = {
  __proto__: null,
  put: true,
  'put-validated': true,
  merge: true,
  'merge-many': true,
  delete: true,
  invoke: true,
  start: true,
  resume: true,
  cancel: true,
} as Partial<Record<Operation, true>>;

const none: Texts = list();

function tail(reply: Texts): Texts {
  const texts = list<string | undefined>();
  for (let index = 1; index < reply.length; index += 1) texts[index - 1] = reply[index];
  return texts;
}

function one(text: string): Texts {
  const texts = list<string>();
  texts[0] = text;
  return texts;
}

/**
 * Sends a request. A refusal rejects with an error whose stack shows where the request was made.
 * @param isWork false for a request of the bridge's own, which the function need not be waiting for
 */
export function sendRequest<Value>(
  slot: number,
  operation: Operation,
  texts: readonly (number | string | undefined)[],
  read: Read<Value>,
  line = 0,
  isWork = true,
): Promise<Value> {
  const reply = callHost(slot, operation, line, texts);
  if (WRITES[operation] === true) noteWrite(slot);
  return new PromiseConstructor<Value>((resolve, reject) => {
    // Only the bridge reads a part or sends a chunk, so the stack of those would show nothing.
    const hasCallSite = typeof reply === 'number' && operation !== 'read' && operation !== 'chunk';
    const callSite = hasCallSite ? new ErrorConstructor() : undefined;
    const answer = (tag: string, values: Texts): void => {
      if (tag === 'refused') {
        const error = callSite ?? new ErrorConstructor();
        reject(asRefusal(error, values[0] ?? 'internal', values[1] ?? ''));
        return;
      }
      try {
        resolve(read(tag, values));
      } catch (error) {
        reject(error);
      }
    };
    if (typeof reply === 'number') {
      const isWait = operation === 'sleep' || operation === 'recv';
      const waiting = { slot, isWork, isWait, isLate: false, resolve: answer };
      pending[reply] = waiting;
      if (isWait) noteWait(slot, waiting);
    } else if (reply === undefined) answer('done', none);
    else if (typeof reply === 'string') answer('value', one(reply));
    else answer(reply[0], tail(reply));
  });
}

/** The slot of the call that waits under this ticket. */
export function slotOf(ticket: number): number {
  return pending[ticket]?.slot ?? 0;
}

export function answerTicket(ticket: number, tag: string, texts: Texts): void {
  const waiting = pending[ticket];
  if (waiting === undefined) return;
  delete pending[ticket];
  waiting.resolve(tag, texts);
}

type LeftWork = (slot: number, awaited: AwaitedWaits) => number;

let leftTimers: LeftWork | undefined;

export function connectTimers(left: LeftWork): void {
  leftTimers = left;
}

/** The flags of `LEFT`. Call only when no microtask is left. */
export function leftWork(slot: number, awaited: AwaitedWaits): number {
  let flags = flagOfWrites(slot) | (leftTimers?.(slot, awaited) ?? 0);
  for (const ticket in pending) {
    const waiting = pending[ticket];
    if (waiting?.slot === slot && waiting.isWork)
      flags |= waiting.isWait ? flagOfWait(waiting, awaited) : LEFT.work;
  }
  return flags;
}

export function dropTicket(ticket: number): void {
  delete pending[ticket];
}

function decodeOptional(text: string | undefined): unknown {
  return text === undefined ? undefined : noteData(decode(text), text);
}

/** For the result of `cloud.invoke`. */
export const readPassed: Read<unknown> = (_tag, texts) =>
  texts[0] === undefined ? undefined : notePassed(decode(texts[0]), texts[0]);

export const readOne: Read<unknown> = (_tag, texts) => decodeOptional(texts[0]);

/** A single absent value arrives as `done`. */
export const readAll: Read<unknown[]> = (tag, texts) => {
  const values = list<unknown>();
  if (tag === 'done') values[0] = undefined;
  for (let index = 0; index < texts.length; index += 1)
    values[index] = decodeOptional(texts[index]);
  return asArray(values);
};

export const readNothing: Read<void> = () => undefined;

export interface Message {
  readonly from: string;
  readonly message: unknown;
}

export const readMessage: Read<Message | undefined> = (tag, texts) =>
  tag === 'message' ? { from: texts[0] ?? '', message: decodeOptional(texts[1]) } : undefined;

/** 0 for code that belongs to no call. */
let slotNow = 0;

/** Sets the call on whose behalf per-instance globals, such as `console`, act during this entry. */
export function enterSlot(slot: number): void {
  slotNow = slot;
}

export const currentSlot = (): number => slotNow;

/** The call whose log lines the host takes no more. Its further lines are spared the way there. */
let silencedSlot = -1;
/**
 * Such a line still goes there at this interval, so that the host can end a loop of them in time. V8's own
 * timer is late by as long as the earlier lines have spent in the host.
 */
const SILENCED_CHECK_MS = 5;
let checkedMs = 0;
const { now } = Date;

/** Adds a line to the call's trace. The host limits the number of lines. */
export function writeText(slot: number, level: string, text: string): void {
  if (slot === silencedSlot) {
    const sinceMs = now() - checkedMs;
    if (sinceMs >= 0 && sinceMs < SILENCED_CHECK_MS) return;
    checkedMs += sinceMs;
  }
  const line = shorten(text, TEXT_LENGTH_MAX);
  try {
    if (!call('log')(slot, level, line)) silencedSlot = slot;
  } catch {
    // A lost log line must not fail the call.
  }
}

export function writeLine(slot: number, level: string, values: readonly unknown[]): void {
  writeText(slot, level, format(values));
}
