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

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A value beside its rival. Of two objects it is the fields in which they differ. */
export function differenceOf(value: unknown, rival: unknown): string {
  const own = value === undefined ? 'nothing' : JSON.stringify(value);
  const other = JSON.stringify(rival);
  if (!isRecord(value) || !isRecord(rival) || own === other) return excerptOf(own, other);
  const [name, ...more] = Object.keys(value).filter(
    (field) => JSON.stringify(value[field]) !== JSON.stringify(rival[field]),
  );
  if (name === undefined) return excerptOf(own, other);
  const isWhole = Object.keys(value).length === 1;
  return `{${isWhole || more.length > 0 ? '' : '…, '}${name}: ${differenceOf(value[name], rival[name])}${more.length > 0 ? ', …' : ''}}`;
}
