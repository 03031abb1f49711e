/** Compared versions of one key: a row for each, a column for each writer, and a write's own entry strong. */
import type { ShownVersion } from '@stormglass/core';
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { entryTitlesOf } from './clock-entries.ts';
import { versionColumnsOf, type VersionColumnsView } from './version-columns.ts';
import { Count, Version, withPrimes } from './Version.tsx';
import styles from './Version.module.css';

export interface VersionRow {
  /** Without it the row has no vector: its version is unknown, or it is a counter's. */
  readonly version?: ShownVersion['version'] | undefined;
  readonly writer?: ShownVersion['writer'];
  readonly value?: ReactNode;
  /** Stands after the vector: usually a `WriteName`, perhaps inside a link. */
  readonly name?: ReactNode;
  readonly note?: ReactNode;
  /** One for each of the table's `extra.columns`. */
  readonly cells?: readonly ReactNode[] | undefined;
}

export interface VersionGroup {
  readonly label?: ReactNode;
  /** Draws a line along the rows. It also colours the label's `<b>`. */
  readonly order?: 'concurrent' | 'ordered' | undefined;
  readonly rows: readonly VersionRow[];
}

interface VersionColumnsProps {
  /** Names the table for a screen reader. */
  readonly title: string;
  readonly groups: readonly VersionGroup[];
  /** Columns after the versions, such as the places that hold them. */
  readonly extra?: { readonly title: string; readonly columns: readonly ReactNode[] } | undefined;
  /** Fills its parent's width, and heads the vector's columns with what they are. */
  readonly isWide?: boolean;
}

interface VectorProps {
  readonly row: VersionRow;
  readonly counts: VersionColumnsView['rows'][number];
  readonly writers: readonly string[];
}

function Vector({ row: { version, writer }, counts, writers }: VectorProps) {
  if (version === undefined) return <td colSpan={Math.max(1, writers.length)} />;
  if (writers.length === 0)
    return (
      <td>
        <Version version={version} writer={writer} />
      </td>
    );
  const titles = entryTitlesOf(version);
  return counts.map(({ text, isOwn }, column) => (
    <td key={column} className={styles['count']} data-count>
      <span data-own={isOwn || undefined} title={titles.get(writers[column] ?? '')}>
        <Count text={text} />
      </span>
    </td>
  ));
}

/** Whether the table needs more than its frame's width, unless it is drawn tightly. */
function useIsTight() {
  const ref = useRef<HTMLDivElement>(null);
  const [neededPx, setNeededPx] = useState<number>();
  useLayoutEffect(() => {
    const frame = ref.current;
    const table = frame?.firstElementChild;
    if (!frame || !table) return undefined;
    const measure = () => {
      const { clientWidth, scrollWidth } = frame;
      if (neededPx === undefined && scrollWidth > clientWidth) setNeededPx(scrollWidth);
      if (neededPx !== undefined && clientWidth > neededPx) setNeededPx(undefined);
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const element of [frame, table]) observer.observe(element);
    return () => observer.disconnect();
  }, [neededPx]);
  return [ref, neededPx !== undefined] as const;
}

export function VersionColumns({ title, groups, extra, isWide = false }: VersionColumnsProps) {
  const [frame, isTight] = useIsTight();
  const all = groups.flatMap(({ rows }) => rows);
  const {
    writers,
    isTimestamps,
    rows: counts,
  } = versionColumnsOf(all.map(({ version = {}, writer }) => ({ version, writer })));
  const hasVersions = all.some(({ version }) => version !== undefined);
  // In a tight table a label stands above its rows.
  const hasLabels = !isTight && groups.some(({ label }) => label !== undefined);
  const hasValues = all.some(({ value }) => value !== undefined);
  // A name repeats the strong entry, so it is the first to give way.
  const hasRoomForNames = !isTight || isWide || writers.length === 0;
  const hasWrites = all.some(
    ({ name, note }) => (name !== undefined && hasRoomForNames) || note !== undefined,
  );
  const width = Math.max(Number(hasVersions), writers.length);
  const span = width + Number(hasValues) + Number(hasWrites) + (extra?.columns.length ?? 0);
  const corner = hasLabels && <td className={styles['label']} />;
  return (
    <div ref={frame} className={styles['frame']} role="group" aria-label={title} tabIndex={0}>
      <table
        className={styles['columns']}
        data-wide={isWide || undefined}
        data-tight={isTight || undefined}
        data-testid="version-columns"
      >
        <thead>
          {isWide && (
            <tr>
              {corner}
              {hasValues && <td />}
              <th scope="colgroup" colSpan={width} className={styles['extra']}>
                {isTimestamps ? 'Last writer wins' : 'Version vector'}
              </th>
              {hasWrites && <td />}
              {extra !== undefined && (
                <th
                  scope="colgroup"
                  colSpan={extra.columns.length}
                  className={styles['extra']}
                  data-extra
                >
                  {extra.title}
                </th>
              )}
            </tr>
          )}
          <tr>
            {corner}
            {hasValues && <th scope="col">Value</th>}
            {writers.length === 0 || isTimestamps
              ? hasVersions && (
                  <th scope="col" className={styles['extra']}>
                    {isTimestamps ? 'Timestamp' : 'Version'}
                  </th>
                )
              : writers.map((writer) => (
                  <th key={writer} scope="col" className={styles['writer']} data-writer>
                    {withPrimes(writer)}
                  </th>
                ))}
            {hasWrites &&
              (all.some(({ name }) => name !== undefined) ? <th scope="col">Write</th> : <td />)}
            {extra?.columns.map((column, at) => (
              <th key={at} scope="col" className={styles['extra']} data-extra>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        {groups.map(({ label, order, rows }, group) => (
          <tbody key={group}>
            {isTight && label !== undefined && (
              <tr>
                <th
                  scope="rowgroup"
                  colSpan={span}
                  className={styles['heading']}
                  data-order={order}
                >
                  {label}
                </th>
              </tr>
            )}
            {rows.map((row, at) => (
              <tr key={at} data-testid="version-row">
                {hasLabels && at === 0 && (
                  <th
                    scope="rowgroup"
                    rowSpan={rows.length}
                    className={styles['label']}
                    data-order={order}
                  >
                    <div>{label}</div>
                  </th>
                )}
                {hasValues && <td className={styles['value']}>{row.value}</td>}
                {hasVersions && (
                  <Vector row={row} counts={counts[all.indexOf(row)] ?? []} writers={writers} />
                )}
                {hasWrites && (
                  <td className={styles['write']}>
                    {row.name !== undefined && <span>{row.name}</span>}
                    {row.note !== undefined && <span>{row.note}</span>}
                  </td>
                )}
                {extra?.columns.map((_, column) => (
                  <td key={column} className={styles['extra']} data-extra>
                    {row.cells?.[column]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </div>
  );
}
