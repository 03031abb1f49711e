/** A value on a card, beside a rival that may begin alike. Pure. */
import { shortValue } from '../text/short-value.ts';

const CONTEXT_LENGTH = 8;

/** The part of a long value from where it differs from its rival. */
export function excerptOf(preview: string, rival?: string): string {
  if (rival === undefined || rival === preview || preview.length <= CONTEXT_LENGTH * 2)
    return shortValue(preview);
  let same = 0;
  while (same < preview.length && preview[same] === rival[same]) same += 1;
  const start = preview.slice(0, same).search(/[\p{L}\d.]*$/u);
  return start < CONTEXT_LENGTH ? shortValue(preview) : shortValue(`…${preview.slice(start)}`);
}
