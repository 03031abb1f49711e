/** The blocks with which the library and quick add begin. */
import { foldText } from '@stormglass/core';
import {
  CalendarClock,
  Copy,
  Hourglass,
  type LucideIcon,
  Plus,
  RotateCw,
  Split,
  Webhook,
  Workflow,
} from 'lucide-react';
import { LOOKS } from '../../base/blocks/looks.ts';
import type { CodeBlockId } from '../../base/document/block-functions.ts';

export type BlockId =
  | Exclude<CodeBlockId, 'receive'>
  | 'http'
  | 'schedule'
  | 'if'
  | 'each'
  | 'wait'
  | 'dag'
  | 'error'
  | 'new';

export interface Block {
  readonly id: BlockId;
  readonly title: string;
  readonly hint: string;
  readonly icon: LucideIcon;
  /** Other words under which a search finds it. */
  readonly words: string;
}

export const BLOCKS = {
  get: { ...LOOKS.get, id: 'get', hint: 'Read a value from the store', words: 'read load' },
  put: {
    ...LOOKS.put,
    id: 'put',
    hint: 'Write a value to the store',
    words: 'write set save',
  },
  add: { ...LOOKS.add, id: 'add', hint: 'Add an amount to it', words: 'plus sum increment' },
  request: {
    ...LOOKS.request,
    id: 'request',
    hint: 'Call another service',
    words: 'fetch api url post curl',
  },
  http: {
    id: 'http',
    title: 'Endpoint',
    hint: 'Run it when a URL is called',
    icon: Webhook,
    words: 'webhook trigger',
  },
  schedule: {
    id: 'schedule',
    title: 'Schedule',
    hint: 'Run it at set times',
    icon: CalendarClock,
    words: 'cron timer trigger',
  },
  if: {
    id: 'if',
    title: 'If',
    hint: 'Branch on a result',
    icon: Split,
    words: 'condition branch when else',
  },
  each: {
    id: 'each',
    title: 'For each',
    hint: 'Once per item of a list',
    icon: Copy,
    words: 'list loop map',
  },
  wait: {
    id: 'wait',
    title: 'Wait for approval',
    hint: 'Ask a person Yes or No',
    icon: Hourglass,
    words: 'ask',
  },
  dag: {
    id: 'dag',
    title: 'Sub-DAG',
    hint: 'Another DAG as a node',
    icon: Workflow,
    words: 'dag subdag',
  },
  error: {
    id: 'error',
    title: 'On error',
    hint: 'Try again, or branch',
    icon: RotateCw,
    words: 'retry tries catch',
  },
  new: { id: 'new', title: 'New function', hint: '', icon: Plus, words: '' },
} as const satisfies Record<BlockId, Block>;

/** These change a node. The others add one. */
export const isForNode = (id: BlockId | undefined): id is 'if' | 'each' | 'error' =>
  id === 'if' || id === 'each' || id === 'error';

export const isTrigger = (id: BlockId | undefined): id is 'http' | 'schedule' =>
  id === 'http' || id === 'schedule';

/** The blocks with a word that begins with the text. */
export const matchBlocks = (text: string): readonly Block[] =>
  Object.values(BLOCKS).filter(({ title, words }) =>
    foldText(` ${title} ${words}`).includes(` ${foldText(text.trim())}`),
  );
