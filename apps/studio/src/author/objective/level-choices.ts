/** The choices of a level for a definition that need not state one. */
import { levels } from '../../base/text/levels.ts';

export const levelChoices = [
  { id: 'default', label: 'Default level' } as const,
  ...levels.map(({ level, words }) => ({ id: level, label: words })),
];
