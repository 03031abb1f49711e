/** The table of the versions that a step compares, in Step, the Lab and a lesson. */
import { Figure } from '../caches-and-store/Cards.tsx';
import { excerptOf } from '../caches-and-store/excerpt.ts';
import type { Held, KeyComparison } from '../caches-and-store/key-state.ts';
import { comparisonCaption } from '../caches-and-store/verdict.ts';
import { type Comparison, Lost, type NamedRow } from '../clock-glyph/join-groups.tsx';
import { RunBadge } from './Tags.tsx';

/** @param hasLabels each row also says whether it is committed */
export function tableOf({ kind, rows, read, put }: KeyComparison, hasLabels = false): Comparison {
  const rowOf = ({
    name,
    badge,
    label,
    preview = '',
    version,
    writer,
    isLost,
  }: Held): NamedRow => ({
    name,
    version,
    writer,
    ...(badge === undefined ? { label: name } : { badge: <RunBadge index={badge} name={name} /> }),
    value: (
      <Figure
        value={excerptOf(preview, rows.find((other) => other.preview !== preview)?.preview)}
        whole={preview}
      />
    ),
    note: (hasLabels || isLost === true) && (
      <>
        {hasLabels && label} {isLost === true && <Lost />}
      </>
    ),
  });
  const [first, second, ...more] = rows;
  const caption =
    first && second && more.length === 0 ? comparisonCaption(kind, first, second) : undefined;
  return { rows: rows.map(rowOf), caption, reader: read?.name, put: put && rowOf(put) };
}
