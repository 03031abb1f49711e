/**
 * The bridge's calls to the host: requests with their pending replies, log lines, and outcomes. Only
 * primitives and copied arrays of primitives cross in either direction.
 */
import { apply, list } from './primordials.ts';
import { refusal } from './refusal.ts';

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

export interface HostCalls {
  readonly request: (
    slot: number,
    operation: string,
    ...texts: readonly (number | string | undefined)[]
  ) => DirectReply;
  readonly log: (slot: number, level: string, text: string) => void;
  /** Ends a call: `returned` with the result's JSON, or `threw` with the error's JSON and problem type. */
  readonly settle: (slot: number, tag: string, ...texts: readonly (string | undefined)[]) => void;
}

let host: HostCalls | undefined;

export function connectHost(calls: HostCalls): void {
  host = calls;
}

function call<Name extends keyof HostCalls>(name: Name): HostCalls[Name] {
  if (host === undefined) throw refusal('internal', 'The function is not connected.');
  return host[name];
}

/** Replaces any exception from the host, whose details user code must not see. */
export function request(
  slot: number,
  operation: string,
  texts: readonly (number | string | undefined)[],
): DirectReply {
  const values = list<unknown>();
  values[0] = slot;
  values[1] = operation;
  for (let index = 0; index < texts.length; index += 1) values[index + 2] = texts[index];
  try {
    return apply(call('request'), undefined, values) as DirectReply;
  } catch {
    throw refusal(
      'internal',
      'The platform could not be asked, perhaps because of deep recursion.',
    );
  }
}

export function log(slot: number, level: string, text: string): void {
  try {
    call('log')(slot, level, text);
  } catch {
    // A lost log line must not fail the call.
  }
}

export function settle(slot: number, tag: string, ...texts: readonly (string | undefined)[]): void {
  const values = list<unknown>();
  values[0] = slot;
  values[1] = tag;
  for (let index = 0; index < texts.length; index += 1) values[index + 2] = texts[index];
  apply(call('settle'), undefined, values);
}
