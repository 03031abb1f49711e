/**
 * The one component that draws a version vector: a cell for each entry, grouped by worker
 * (docs/reference/events.md#how-a-version-is-written).
 */
import type { VersionVector } from '@stormglass/contract';
import {
  entriesText,
  isTimestamp,
  ownEntryOf,
  type ShownVersion,
  withoutEra,
} from '@stormglass/core';
import { Fragment, type CSSProperties, type ReactNode } from 'react';
import { cellPartsOf, type Column, countIn, countTextOf, workersOf } from './vector-columns.ts';
import { useColumns } from './use-columns.ts';
import styles from './Vector.module.css';

/** How a cell stands to the same column of the vectors that it is compared with. */
export type CellLook = 'larger' | 'lesser' | 'behind';

interface CellsProps {
  readonly columns: readonly Column[];
  /** The further attributes of a column's cell, and its content. */
  readonly cellOf: (column: Column, isFirstOfWorker: boolean) => CellProps;
}

interface CellProps {
  readonly children: ReactNode;
  readonly title?: string | undefined;
  readonly [data: `data-${string}`]: string | number | boolean | undefined;
}

const styleOf = ({ widthEm }: Column): CSSProperties => ({ width: `${widthEm}em` });

/** Lays out one line of a vector, or the names, signs or shares that line up with it. */
export const Cells = ({ columns, cellOf }: CellsProps) =>
  workersOf(columns).map((worker) => (
    <span key={worker[0]?.writer} className={styles['worker']}>
      {worker.map((column, at) => (
        <Fragment key={column.writer}>
          <span
            className={styles['cell']}
            style={styleOf(column)}
            data-first={at === 0 || undefined}
            {...cellOf(column, at === 0)}
          />{' '}
        </Fragment>
      ))}
    </span>
  ));

/** `"w1.1-2~t0clof": 1000359`, with a line for each era. */
const rawText = (version: VersionVector, { writer }: Column): string =>
  Object.entries(version)
    .filter(([id]) => withoutEra(id) === writer)
    .map(([id, count]) => `${JSON.stringify(id)}: ${count}`)
    .join('\n') || 'A missing entry is 0';

export interface VectorProps extends ShownVersion {
  /** For a copy: the worker whose cache holds it, or `store`. */
  readonly holder?: string | undefined;
  readonly lookOf?: ((column: Column) => CellLook | undefined) | undefined;
  /** In a line of text or a low row, each name stands before its count. */
  readonly isInline?: boolean | undefined;
  /** A time takes two small lines, even if it is the only entry. */
  readonly stacksTime?: boolean | undefined;
  /** In a table: all of its columns, those of this line, and those in which its compared rows differ. */
  readonly table?:
    | {
        readonly columns: readonly Column[];
        readonly line: readonly Column[];
        readonly differs: (column: Column) => boolean;
      }
    | undefined;
}

export function Vector({
  version,
  writer,
  holder,
  lookOf,
  isInline,
  stacksTime,
  table,
}: VectorProps) {
  const ownColumns = useColumns(table ? [] : [version], stacksTime ?? isInline);
  const columns = table?.columns ?? ownColumns;
  if (columns.length === 0)
    return Object.keys(version).length === 0 && <small className={styles['absent']}>absent</small>;
  const line = table?.line ?? columns;
  const own = writer === undefined ? undefined : ownEntryOf({ version, writer });
  const textOf = (column: Column) => countTextOf(column.writer, countIn(version, column));
  const label = entriesText(columns.map((column) => ({ ...column, countText: textOf(column) })));
  const cellOf = (column: Column): CellProps => {
    const { above, main, after } = cellPartsOf(textOf(column), column.isStacked);
    const isOwn = own?.writer === column.writer && !isTimestamp(own.writer, own.count);
    return {
      title: rawText(version, column),
      'data-name': table ? undefined : column.name,
      'data-look': lookOf?.(column),
      'data-stacked': column.isStacked || undefined,
      'data-own': isOwn || undefined,
      'data-differs': table?.differs(column) || undefined,
      children: (
        <span>
          {above !== '' && <small data-above>{above}</small>}
          {main}
          {after !== '' && <small>{after}</small>}
        </span>
      ),
    };
  };
  return (
    <span
      className={styles['vector']}
      data-inline={isInline || undefined}
      {...(line[0] === columns[0]
        ? { role: 'img', 'aria-label': label, 'data-testid': 'version', 'data-holder': holder }
        : { 'aria-hidden': true })}
    >
      <Cells columns={line} cellOf={cellOf} />
    </span>
  );
}
