/**
 * The entries of the command palette, and how typed text ranks them. Pure.
 */
import { foldText } from '@stormglass/core';
import type { MarkWord } from '../../text/mark-words.ts';

export type EntryKind =
  | 'command'
  | 'node'
  | 'function'
  | 'DAG'
  | 'level'
  | 'theme'
  | 'place'
  | 'run'
  | 'key';

export interface PaletteEntry {
  /** Distinguishes entries whose titles may be equal. */
  readonly id?: string;
  readonly kind: EntryKind;
  readonly title: string;
  readonly marks?: readonly MarkWord[];
  /** The entry's keyboard shortcut. */
  readonly keys?: string | undefined;
  readonly run: () => void;
}

/** Returns a screen's own entries. Called when the palette opens. */
export type ScreenEntries = () => readonly PaletteEntry[];

const kindOrder: readonly EntryKind[] = [
  'command',
  'node',
  'function',
  'place',
  'DAG',
  'level',
  'theme',
];

/** Lower is better; `undefined` where some word of the text is nowhere in the title or the kind. */
function rankOf({ title, kind }: PaletteEntry, words: readonly string[]): number | undefined {
  const name = foldText(title);
  const text = `${name} ${kind.toLowerCase()}`;
  if (!words.every((word) => text.includes(word))) return undefined;
  const [first = ''] = words;
  if (name.startsWith(first)) return 0;
  return text.includes(` ${first}`) ? 1 : 2;
}

/** The matching entries, best first. Ties are ordered by kind, then keep their order. */
export function matchEntries(
  entries: readonly PaletteEntry[],
  text: string,
): readonly PaletteEntry[] {
  const words = foldText(text).split(/\s+/u).filter(Boolean);
  return entries
    .flatMap((entry) => {
      const rank = rankOf(entry, words);
      return rank === undefined ? [] : [{ entry, rank: words.length === 0 ? 0 : rank }];
    })
    .toSorted(
      (a, b) =>
        a.rank - b.rank || kindOrder.indexOf(a.entry.kind) - kindOrder.indexOf(b.entry.kind),
    )
    .map(({ entry }) => entry);
}
