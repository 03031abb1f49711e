/**
 * Lines of the log, which appear in the trace: `cloud.log` and `console`. Bounded in length here and
 * in number by the host.
 */
import { log } from './host.ts';
import { format } from './inspect.ts';
import { shorten, TEXT_LENGTH_MAX } from './shorten.ts';

/** 0 while no call has run. */
let slotNow = 0;

/** Sets the call on whose behalf per-instance globals, such as `console`, act during this entry. */
export function enterSlot(slot: number): void {
  slotNow = slot;
}

export const currentSlot = (): number => slotNow;

export function writeText(slot: number, level: string, text: string): void {
  log(slot, level, shorten(text, TEXT_LENGTH_MAX));
}

export function writeLine(slot: number, level: string, values: readonly unknown[]): void {
  writeText(slot, level, format(values));
}
