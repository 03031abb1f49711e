/**
 * No seed draws these functions, but saved schedules name them.
 */
import type { ScenarioFunction } from '../schedule/scenario.ts';

/**
 * Appends its letter to a string. It first waits if the text has that letter in upper case, and throws if
 * that is followed by `!`.
 */
const appending = (letter: string): ScenarioFunction => ({
  name: `append-${letter}`,
  parameters: ['text'],
  usesCloud: false,
  *script(text) {
    const mark = letter.toUpperCase();
    if (String(text).includes(`${mark}!`)) throw new Error(String(text));
    if (String(text).includes(mark)) yield { type: 'work', durationMs: 3 };
    return `${String(text)}${letter}`;
  },
});

/** Whether such a schedule calls them in this invocation, which may then throw. */
export const isAppending = (invocation: string | undefined): boolean =>
  invocation?.startsWith('member') === true;

export const appendingFunctions = [appending('x'), appending('y')];
