/**
 * Connects the bridge to the calls of a test. All of them share one bridge, which knows each by its slot.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { NAME_PATTERN, unsignedPlaceholderOf } from '@stormglass/core';
import type { ReadableSecrets } from '@stormglass/runtime';
import { connectHost, type DirectReply, type Operation } from '../bridge/host.ts';
import { forgetCall } from '../bridge/left-work.ts';
import type { NodeWork } from './node-work.ts';
import { guardCryptography } from './guard-cryptography.ts';

export interface SlotOwner {
  readonly request: (operation: Operation, values: readonly unknown[]) => DirectReply;
  /** Returns whether the call may log further lines. */
  readonly log: (level: string, text: string) => boolean;
  readonly settle?: (tag: string, texts: readonly (string | undefined)[]) => void;
}

/** The parts of a call that its code reaches without `cloud`. */
export interface CallScope {
  readonly slot: number;
  readonly secrets: ReadableSecrets | undefined;
  readonly nowMs: () => number;
  readonly fetch: typeof fetch;
  readonly work: NodeWork;
}

/** Has a value only in the functions of `testFolder`. */
export const callScope = new AsyncLocalStorage<CallScope>();

const owners = new Map<number, SlotOwner>();
let lastSlot = 0;
let lastTicket = 0;

export const newTicket = (): number => (lastTicket += 1);

function placeholder(name: string): string | undefined {
  if (!NAME_PATTERN.test(name)) return undefined;
  return callScope.getStore()?.secrets?.get(name) ?? unsignedPlaceholderOf(undefined, name);
}

export function openSlot(owner: SlotOwner): number {
  guardCryptography();
  connectHost({
    // On a server no code of a call runs after its end. Here that code waits for ever.
    request: (slot, operation, _line, ...values) =>
      owners.has(slot) ? owners.get(slot)?.request(operation, values) : newTicket(),
    log: (slot, level, text) => owners.get(slot)?.log(level, text) ?? false,
    settle: (slot, tag, ...texts) => owners.get(slot)?.settle?.(tag, texts),
    placeholder,
  });
  lastSlot += 1;
  owners.set(lastSlot, owner);
  return lastSlot;
}

export function closeSlot(slot: number): void {
  owners.delete(slot);
  forgetCall(slot);
}
