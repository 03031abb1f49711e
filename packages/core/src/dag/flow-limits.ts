/**
 * The limits and defaults of conditions, retries, nested calls and waits.
 */

export const FLOW_LIMITS = {
  /** Characters of a condition. It also bounds the depth of the parser's recursion. */
  conditionLengthMax: 1000,
  /** Characters of a node's `arguments` as JSON. They are sent with every run. */
  argumentsLengthMax: 65_536,
  retriesMax: 100,
  retryDelayDefaultMs: 200,
  retryDelayMaxMs: 60_000,
  concurrencyDefault: 8,
  concurrencyMax: 1000,
  itemsMax: 10_000,
  roundsDefault: 100,
  roundsMax: 10_000,
  /** The maximum depth of nested calls. */
  nestingMax: 16,
  /** One year, counted as a leap year. */
  waitMsMax: 366 * 24 * 3_600_000,
  choicesMax: 50,
  choiceLengthMax: 100,
  promptLengthMax: 2_000,
  /** Characters of the outcomes, questions and values that a suspended run keeps. */
  checkpointLengthMax: 16 * 1024 * 1024,
} as const;
