/** Who wrote one of several concurrent values, and when. */
import { processName, wallMsOf } from '@stormglass/core';
import { timeText } from '../../text/time-text.ts';

export const writtenText = (
  sibling: {
    readonly writer: string;
    readonly timestamp: number;
  },
  now: Date,
): string =>
  `written by ${processName(sibling.writer)} at ${timeText(wallMsOf(sibling.timestamp), now, { withMs: true })}`;
