/**
 * A DAG whose calls can be grouped.
 */
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';

/**
 * Appends its letter to a text. It first waits if the text has that letter in upper case, and throws if that
 * is followed by `!`.
 */
const appending = (letter: string): ScenarioFunction => ({
  name: `append-${letter}`,
  parameters: ['text'],
  usesCloud: false,
  returnsAtOnce: true,
  *script(text) {
    const mark = letter.toUpperCase();
    if (String(text).includes(`${mark}!`)) throw new Error(String(text));
    if (String(text).includes(mark)) yield { type: 'work', durationMs: 3 };
    return `${String(text)}${letter}`;
  },
});

export const MEMBER = 'member';

export const isMember = (invocation: string | undefined): boolean =>
  invocation?.startsWith(MEMBER) === true;

export const groupFunctions = [appending('x'), appending('y')];

export const GROUP_DAG: ScenarioDag = {
  name: 'appended',
  nodes: [
    { id: 'x', function: 'append-x' },
    { id: 'y', function: 'append-y' },
  ],
  edges: [{ from: 'x', to: 'y', parameter: 'text' }],
};
