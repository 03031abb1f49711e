/** The entries of the library, and the one search that the library and the plus share. */
import { foldText, type Wait } from '@stormglass/core';
import { Plus } from 'lucide-react';
import { type Entry, LIBRARY_GROUPS } from '../../base/blocks/kinds/block.ts';
import { BLOCK_KINDS, BLOCKS } from '../../base/blocks/kinds/table.ts';
import { type Look, LOOKS } from '../../base/blocks/looks.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import { TRIGGER_LOOKS } from '../triggers/TriggerIcon.tsx';

export type BlockId = FormBlock | 'http' | 'schedule' | 'wait' | 'dag' | 'new';

/** The block that an entry adds. */
export interface BlockChoice {
  readonly block: BlockId;
  readonly blank?: Form | undefined;
  /** A wait is an approval by default. */
  readonly wait?: Wait | undefined;
}

export interface BlockEntry
  extends Look, Pick<Entry, 'group' | 'hint' | 'searchWords' | 'isSetting'> {
  readonly id: string;
  readonly choice: BlockChoice;
}

const OTHER_LOOKS = {
  ...LOOKS,
  ...TRIGGER_LOOKS,
  new: { title: 'New function', icon: Plus, tone: 'key' },
} as const;

const other = (
  id: Exclude<BlockId, FormBlock>,
  group: Entry['group'],
  hint: string,
  searchWords: string,
): BlockEntry => ({ ...OTHER_LOOKS[id], id, group, hint, searchWords, choice: { block: id } });

const WAIT = other(
  'wait',
  'Flow',
  'For approval, a value or a time',
  'ask approval approve human review',
);
export const SUB_DAG = other('dag', 'Code', 'Another DAG as a node', 'dag subdag');
export const NEW_FUNCTION = other('new', 'Code', '', 'code javascript python');

const ENTRIES: readonly BlockEntry[] = [
  other('http', 'Start and answer', 'Run it when a URL is called', 'http webhook trigger form'),
  other('schedule', 'Start and answer', 'Run it at set times', 'cron timer trigger daily hourly'),
  ...BLOCK_KINDS.flatMap((block) =>
    BLOCKS[block].entries.map(({ blank, id = block, ...entry }) => ({
      ...entry,
      id,
      choice: { block, blank },
    })),
  ),
  WAIT,
  {
    ...WAIT,
    id: 'wait-time',
    isSetting: true as const,
    title: 'Wait for a time',
    hint: 'Continue later',
    searchWords: 'delay sleep pause later',
    choice: { block: 'wait' as const, wait: { timeoutMs: 3_600_000 } },
  },
  SUB_DAG,
  NEW_FUNCTION,
].toSorted((a, b) => LIBRARY_GROUPS.indexOf(a.group) - LIBRARY_GROUPS.indexOf(b.group));

/** The wait that the library adds. */
export const APPROVAL = {
  wait: { answer: 'yes-no' as const, timeoutMs: 3 * 24 * 3_600_000, prompt: 'May this continue?' },
};

export const isTrigger = (id: BlockId | undefined): id is 'http' | 'schedule' =>
  id === 'http' || id === 'schedule';

/** A shorter text must be a whole search word, or `inc` could not be the name of a new function. */
const PREFIX_LENGTH_MIN = 4;

const wordsOf = (text: string): string[] =>
  foldText(text)
    .split(/[\s-]+/u)
    .filter(Boolean);

/** Lower is better; `undefined` if the entry does not match. */
function rankOf(
  { id, title, searchWords, choice }: BlockEntry,
  typed: readonly string[],
): number | undefined {
  const [ofTitle, others] = [wordsOf(title), wordsOf(searchWords)];
  // An endpoint's id is `http`, but a search for that word means an HTTP request.
  const isId = typed.join('-') === id && !isTrigger(choice.block);
  if (isId || typed.join(' ') === ofTitle.join(' ')) return 0;
  const ranks = typed.map((word) => {
    const isWord = (known: string) => known === word || `${known}s` === word;
    const begins = (known: string) => known.startsWith(word);
    if (ofTitle[0] === word) return 1;
    if (ofTitle.some(isWord)) return 2;
    if (others.some(isWord)) return 3;
    if (ofTitle.some(begins)) return 4;
    return word.length >= PREFIX_LENGTH_MIN && others.some(begins) ? 5 : Infinity;
  });
  return ranks.includes(Infinity) ? undefined : Math.max(...ranks);
}

/** The blocks and settings that match each word of the text, best first. Without a text, all blocks. */
export function matchBlocks(text: string): readonly BlockEntry[] {
  const typed = wordsOf(text);
  if (text.trim() === '') return ENTRIES.filter(({ isSetting }) => isSetting !== true);
  return ENTRIES.flatMap((entry) => {
    const rank = typed.length === 0 ? undefined : rankOf(entry, typed);
    return rank === undefined ? [] : { entry, rank };
  })
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ entry }) => entry);
}
