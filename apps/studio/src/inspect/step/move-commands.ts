/** The commands that Step and the Lab bind in the same way. */
import type { CommandRuns } from '../../base/ui/commands.ts';
import type { Moves } from './moves.ts';

export const moveCommands = (moves: Moves): CommandRuns => ({
  'next-step': () => moves.by(1),
  'previous-step': () => moves.by(-1),
  'next-of-key': () => moves.alongKey(1),
  'previous-of-key': () => moves.alongKey(-1),
  'next-read': () => moves.jump('read', 1),
  'previous-read': () => moves.jump('read', -1),
  'next-need': () => moves.toNeed(1),
  'previous-need': () => moves.toNeed(-1),
  'next-write': () => moves.jump('write', 1),
  'previous-write': () => moves.jump('write', -1),
  'next-conflict': () => moves.jump('conflict', 1),
  'previous-conflict': () => moves.jump('conflict', -1),
  'next-crash': () => moves.jump('crash', 1),
  'previous-crash': () => moves.jump('crash', -1),
  'next-link': () => moves.alongChain(1),
  'previous-link': () => moves.alongChain(-1),
  compare: moves.startComparing,
});

export function focusReason(): void {
  (document.querySelector<HTMLElement>('[data-why]') ?? document.querySelector('aside'))?.focus();
}

export function focusRule(): void {
  document.querySelector<HTMLElement>('[data-testid="read-rule"]')?.focus();
}
