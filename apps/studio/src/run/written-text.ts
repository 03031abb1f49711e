/** Who wrote one of several concurrent values, and when. */
import { wallMsOf } from '../clock-glyph/clock-entries.ts';
import { timeText } from '../runs/time-text.ts';

export const writtenText = (sibling: {
  readonly writer: string;
  readonly timestamp: number;
}): string =>
  `written by ${sibling.writer} at ${timeText(wallMsOf(sibling.timestamp), { withMs: true })}`;
