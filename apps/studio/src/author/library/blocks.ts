/** The entries with which the library and quick add begin. */
import { foldText } from '@stormglass/core';
import { Plus } from 'lucide-react';
import { type Look, LOOKS } from '../../base/blocks/looks.ts';
import type { FormBlock } from '../../base/document/forms.ts';
import { TRIGGER_LOOKS } from '../triggers/TriggerIcon.tsx';

export type BlockId = FormBlock | 'http' | 'schedule' | 'wait' | 'dag' | 'new';

export interface Block extends Look {
  readonly id: BlockId;
  readonly group: string;
  readonly hint: string;
  /** Other words under which a search finds it. */
  readonly words: string;
}

const [ENDS, KEYS, VALUES, FLOW, CODE] = [
  'Start and answer',
  'Keys and services',
  'Values',
  'Flow',
  'Code',
] as const;

const ALL_LOOKS = {
  ...LOOKS,
  ...TRIGGER_LOOKS,
  new: { title: 'New function', icon: Plus, tone: 'key' },
} as const;

const block = (id: BlockId, group: string, hint: string, words: string): Block => ({
  ...ALL_LOOKS[id],
  id,
  group,
  hint,
  words,
});

export const BLOCKS: Readonly<Record<BlockId, Block>> = {
  http: block('http', ENDS, 'Run it when a URL is called', 'webhook trigger'),
  schedule: block('schedule', ENDS, 'Run it at set times', 'cron timer trigger'),
  respond: block('respond', ENDS, 'Answer the caller', 'response reply status redirect return'),
  get: block('get', KEYS, 'Read a value from the store', 'read load'),
  put: block('put', KEYS, 'Write a value to the store', 'write set save'),
  request: block('request', KEYS, 'Call another service', 'fetch api url post curl send'),
  make: block('make', VALUES, 'Build it from fields', 'object text variable'),
  add: block('add', VALUES, 'Add an amount to it', 'plus sum increment'),
  if: block('if', FLOW, 'Go on by Yes or No', 'condition branch when else'),
  each: block('each', FLOW, 'Once per item of a list', 'list loop map filter'),
  wait: block('wait', FLOW, 'For approval, a value or a time', 'ask approval sleep delay'),
  resume: block('resume', FLOW, 'Answer the wait of another run', 'continue'),
  dag: block('dag', CODE, 'Another DAG as a node', 'dag subdag'),
  new: block('new', CODE, '', ''),
};

/** The wait that the library adds. */
export const APPROVAL = {
  wait: { answer: 'yes-no' as const, timeoutMs: 3 * 24 * 3_600_000, prompt: 'May this go on?' },
};

export const isTrigger = (id: BlockId | undefined): id is 'http' | 'schedule' =>
  id === 'http' || id === 'schedule';

/** The entries with a word that begins with the text. */
export const matchBlocks = (text: string): readonly Block[] =>
  Object.values(BLOCKS).filter(({ title, words }) =>
    foldText(` ${title} ${words}`).includes(` ${foldText(text.trim())}`),
  );
