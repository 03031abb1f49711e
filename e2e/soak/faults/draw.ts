/**
 * Seeded plans for the clients. No seed fixes what real processes do with them, so the recorded history is
 * the evidence.
 */
import type { Dice } from '../fuzz/dice.ts';
import type { Action } from './perform.ts';

const KEYS_OF_LEVEL = 4;
const ACTIONS_MAX = 4;

/** The levels make different promises about the same writes, so each has keys of its own. */
export const registersOf = (level: string): readonly string[] =>
  Array.from({ length: KEYS_OF_LEVEL }, (_, index) => `${level}/${index}`);

export const counterOf = (level: string): string => `${level}/counter`;

/** Skewed towards the first keys, because conflicts need contention. */
const drawKey = (dice: Dice, level: string): string => {
  const keys = registersOf(level);
  return dice.oneOf(keys.slice(0, 1 + dice.below(keys.length)));
};

export function drawPlan(dice: Dice, level: string, label: string): readonly Action[] {
  return Array.from({ length: 1 + dice.below(ACTIONS_MAX) }, (_, index): Action => {
    const write = `${label}.${index}`;
    const chance = dice.below(100);
    if (chance < 45) return { kind: 'get', key: drawKey(dice, level) };
    if (chance < 50) return { kind: 'siblings', key: drawKey(dice, level) };
    if (chance < 80) return { kind: 'put', key: drawKey(dice, level), label: write };
    if (chance < 84) return { kind: 'delete', key: drawKey(dice, level), label: write };
    if (chance < 96) return { kind: 'add', key: counterOf(level), label: write };
    return { kind: 'count', key: counterOf(level) };
  });
}
