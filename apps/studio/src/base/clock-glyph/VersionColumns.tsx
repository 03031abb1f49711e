/** Compared versions of one key: a row for each, a column for each writer, and a write's own entry strong. */
import type { ShownVersion } from '@stormglass/core';
import type { ReactNode } from 'react';
import { entryTitleOf } from './clock-entries.ts';
import { versionColumnsOf } from './version-columns.ts';
import { Count, Version, withPrimes } from './Version.tsx';
import styles from './Version.module.css';

export interface VersionRow extends ShownVersion {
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

export function VersionColumns({ title, groups, extra, isWide = false }: VersionColumnsProps) {
  const all = groups.flatMap(({ rows }) => rows);
  const { writers, isTimestamps, rows: counts } = versionColumnsOf(all);
  const hasLabels = groups.some(({ label }) => label !== undefined);
  const hasValues = all.some(({ value }) => value !== undefined);
  const hasWrites = all.some(({ name, note }) => name !== undefined || note !== undefined);
  const width = Math.max(1, writers.length);
  const span = width + Number(hasValues) + Number(hasWrites) + (extra?.columns.length ?? 0);
  const corner = hasLabels && <td className={styles['label']} />;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a wide table
    <div className={styles['frame']} role="group" aria-label={title} tabIndex={0}>
      <table
        className={styles['columns']}
        data-wide={isWide || undefined}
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
                <th scope="colgroup" colSpan={extra.columns.length} className={styles['extra']}>
                  {extra.title}
                </th>
              )}
            </tr>
          )}
          <tr>
            {corner}
            {hasValues && <th scope="col">Value</th>}
            {writers.length === 0 || isTimestamps ? (
              <th scope="col" className={styles['extra']}>
                {isTimestamps ? 'Timestamp' : 'Version'}
              </th>
            ) : (
              writers.map((writer) => (
                <th key={writer} scope="col" className={styles['writer']} data-writer>
                  {withPrimes(writer)}
                </th>
              ))
            )}
            {hasWrites && <th scope="col">Write</th>}
            {extra?.columns.map((column, at) => (
              <th key={at} scope="col" className={styles['extra']}>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        {groups.map(({ label, order, rows }, group) => (
          <tbody key={group}>
            {isWide && label !== undefined && (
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
                {counts[all.indexOf(row)]?.map(({ text, isOwn }, column) => (
                  <td key={column} className={styles['count']} data-count>
                    <span
                      data-own={isOwn || undefined}
                      title={entryTitleOf(row.version, writers[column])}
                    >
                      <Count text={text} />
                    </span>
                  </td>
                ))}
                {writers.length === 0 && (
                  <td>
                    <Version version={row.version} writer={row.writer} />
                  </td>
                )}
                {hasWrites && (
                  <td className={styles['write']}>
                    {row.name !== undefined && <span>{row.name}</span>}
                    {row.note !== undefined && <span>{row.note}</span>}
                  </td>
                )}
                {extra?.columns.map((_, column) => (
                  <td key={column} className={styles['extra']}>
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
