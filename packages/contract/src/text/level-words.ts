/** The consistency levels in sentences. Pure. */
import type { ConsistencyLevel } from '@stormglass/core';

const words: Readonly<Record<ConsistencyLevel, string>> = {
  lww: 'Last writer wins',
  'repeatable-read': 'Repeatable read',
  'single-key-causal': 'Single-key causal',
  'multi-key-causal': 'Multi-key causal',
  causal: 'Causal',
  'causal-cut': 'Causal cut',
  serializable: 'Serializable',
};

/** A level of a newer server keeps its name. */
export const levelWords = (level: ConsistencyLevel): string => words[level] ?? level;

/** The three ways to lose no update. */
export const lostUpdateRemedy =
  'To lose no writes, merge into a counter or set with cloud.merge, change the key with ' +
  'cloud.update, or run at Serializable.';
