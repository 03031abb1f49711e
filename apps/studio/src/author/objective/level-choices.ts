/** The choices of a level for a definition that need not state one. */
import { DEFAULT_LEVEL } from '@stormglass/core';
import { levels, levelWords } from '../../base/text/levels.ts';

export const levelChoices = [
  { id: 'default', label: 'Default level' } as const,
  ...levels.map(({ level, words }) => ({ id: level, label: words })),
];

export const functionLevelChoices = [
  {
    id: 'default',
    label: `That of its caller, or else ${levelWords(DEFAULT_LEVEL)}`,
    description: 'A request, a trigger or a DAG may state one.',
  } as const,
  ...levels.map(({ level, words, sentence }) => ({
    id: level,
    label: words,
    description: sentence,
  })),
];
