/** The entries with which the library and quick add begin. */
import { foldText } from '@stormglass/core';
import { Plus } from 'lucide-react';
import { type Look, LOOKS } from '../../base/blocks/looks.ts';
import type { FormBlock } from '../../base/document/forms.ts';
import { TRIGGER_LOOKS } from '../triggers/TriggerIcon.tsx';
import { type Entry, LIBRARY_GROUPS } from '../../base/blocks/kinds/block.ts';
import { BLOCK_KINDS, BLOCKS } from '../../base/blocks/kinds/table.ts';

export type BlockId = FormBlock | 'http' | 'schedule' | 'wait' | 'dag' | 'new';

export interface Block extends Look {
  readonly id: BlockId;
  readonly group: Entry['group'];
  readonly hint: string;
  /** Other words under which a search finds it. */
  readonly words: string;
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
  words: string,
): Block => ({ ...OTHER_LOOKS[id], id, group, hint, words });

export const SUB_DAG = other('dag', 'Code', 'Another DAG as a node', 'dag subdag');
export const NEW_FUNCTION = other('new', 'Code', '', '');

export const LIBRARY_ENTRIES: readonly Block[] = [
  other('http', 'Start and answer', 'Run it when a URL is called', 'webhook trigger'),
  other('schedule', 'Start and answer', 'Run it at set times', 'cron timer trigger'),
  ...BLOCK_KINDS.flatMap((id) =>
    BLOCKS[id].entries.map(({ title, icon, tone, group, hint, searchWords }) => ({
      id,
      title,
      icon,
      tone,
      group,
      hint,
      words: searchWords,
    })),
  ),
  other('wait', 'Flow', 'For approval, a value or a time', 'ask approval sleep delay'),
  SUB_DAG,
  NEW_FUNCTION,
].toSorted((a, b) => LIBRARY_GROUPS.indexOf(a.group) - LIBRARY_GROUPS.indexOf(b.group));

/** The wait that the library adds. */
export const APPROVAL = {
  wait: { answer: 'yes-no' as const, timeoutMs: 3 * 24 * 3_600_000, prompt: 'May this go on?' },
};

export const isTrigger = (id: BlockId | undefined): id is 'http' | 'schedule' =>
  id === 'http' || id === 'schedule';

/** The entries with a word that begins with the text. */
export const matchBlocks = (text: string): readonly Block[] =>
  LIBRARY_ENTRIES.filter(({ title, words }) =>
    foldText(` ${title} ${words}`).includes(` ${foldText(text.trim())}`),
  );
