/** Compared versions of one key: a row for each, at most five columns, and a write's own entry filled. */
import type { ShownVersion } from '@stormglass/core';
import { ChevronRight } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { legendOf, rawEntryText } from './clock-entries.ts';
import { legendOfColumns, pageOf, type SmallVectors } from './small-vectors.ts';
import { versionColumnsOf } from './version-columns.ts';
import { withPrimes } from './Version.tsx';
import styles from './Version.module.css';

export interface VersionRow {
  /** Without it the row has no vector: its version is unknown, or it is a counter's. */
  readonly version?: ShownVersion['version'] | undefined;
  readonly writer?: ShownVersion['writer'];
  readonly value?: ReactNode;
  /** Stands after the vector, and says who wrote it. */
  readonly name?: ReactNode;
  readonly note?: ReactNode;
  /** One for each of the table's `extra.columns`. */
  readonly cells?: readonly ReactNode[] | undefined;
  /** The first two selected rows are on every page. */
  readonly isSelected?: boolean | undefined;
}

export interface VersionGroup {
  readonly label?: ReactNode;
  /** Concurrent rows stand on red. It also colours the `<b>` of label and caption. */
  readonly order?: 'concurrent' | 'ordered' | undefined;
  readonly rows: readonly VersionRow[];
  /** Stands below the rows. */
  readonly caption?: ReactNode;
}

interface VersionColumnsProps {
  /** Names the table for a screen reader. */
  readonly title: string;
  /** Oldest first: those at the start are the first to move to a further page. */
  readonly groups: readonly VersionGroup[];
  readonly isNewestFirst?: boolean;
  /** Those of the whole screen, so that chips and table agree. They are used if they have all rows. */
  readonly vectors?: SmallVectors | undefined;
  /** Columns after the versions, such as the places that hold them. */
  readonly extra?: { readonly title: string; readonly columns: readonly ReactNode[] } | undefined;
  /** Fills its parent's width, and says below how to read the vectors. */
  readonly isWide?: boolean;
  /** For a lesson, whose text quotes the entries as they are. */
  readonly isRaw?: boolean;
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

/** The columns, and each row's cells. A row without cells is on another page. */
function tableOf(props: VersionColumnsProps, isRaw: boolean, page: number) {
  const rows = props.groups.flatMap((group) => group.rows);
  const shown = rows.flatMap(({ version, writer }) => (version ? { version, writer } : []));
  if (isRaw) {
    const raw = versionColumnsOf(rows.map(({ version = {}, writer }) => ({ version, writer })));
    const cells = new Map(rows.map((row, at) => [row, raw.rows[at]]));
    const legend = legendOf(shown.map(({ version }) => version));
    return { columns: raw.columns, cells, legend, folded: 0, more: 0 };
  }
  const selected = rows.flatMap(({ version, isSelected }) =>
    isSelected && version ? [version] : [],
  );
  const { vectors, more } =
    props.vectors && shown.every(({ version }) => props.vectors?.countsOf(version))
      ? { vectors: props.vectors, more: 0 }
      : pageOf(props.isNewestFirst ? shown.toReversed() : shown, selected, page);
  const cellsOf = ({ version, writer }: VersionRow) => {
    if (version === undefined) return [];
    const own = vectors.ownOf({ version, writer });
    return vectors.countsOf(version)?.map((count, at) => ({ text: `${count}`, isOwn: at === own }));
  };
  const cells = new Map(rows.map((row) => [row, cellsOf(row)]));
  return { ...vectors, cells, legend: legendOfColumns(vectors), more };
}

export function VersionColumns(props: VersionColumnsProps) {
  const { title, extra, isWide = false } = props;
  const [frame, isTight] = useIsTight();
  const [isOpened, setOpened] = useState(false);
  const [page, setPage] = useState(0);
  const { columns, cells, legend, folded, more } = tableOf(props, props.isRaw ?? isOpened, page);
  const groups = props.groups
    .map((group) => ({ ...group, rows: group.rows.filter((row) => cells.get(row)) }))
    .filter(({ rows }) => rows.length > 0);
  const all = groups.flatMap(({ rows }) => rows);
  // In a tight table a label stands above its rows.
  const hasLabels = !isTight && groups.some(({ label }) => label !== undefined);
  const hasValues = all.some(({ value }) => value !== undefined);
  const hasNotes = folded > 0 || all.some(({ name, note }) => (name ?? note) !== undefined);
  const span = [hasLabels, hasValues, hasNotes, ...columns, ...(extra?.columns ?? [])].filter(
    Boolean,
  ).length;
  const link = (text: string, onClick: () => void) => (
    <button type="button" className={styles['link']} onClick={onClick}>
      {text}
    </button>
  );
  return (
    <div className={styles['table']} role="group" aria-label={title}>
      <div ref={frame} className={styles['frame']} tabIndex={0}>
        <table
          className={styles['columns']}
          data-wide={isWide || undefined}
          data-tight={isTight || undefined}
          data-testid="version-columns"
        >
          <thead>
            <tr>
              {hasLabels && <td />}
              {hasValues && <th scope="col">Value</th>}
              {columns.map(({ writer, name }) => (
                <th key={writer} scope="col" className={styles['count']} data-writer>
                  {withPrimes(name)}
                </th>
              ))}
              {hasNotes && (
                <td className={styles['write']}>
                  {folded > 0 && (
                    <button
                      type="button"
                      className={styles['folded']}
                      title="No order of these rows depends on them"
                      onClick={() => setOpened(true)}
                    >
                      {folded} folded <ChevronRight size="1em" aria-hidden />
                    </button>
                  )}
                </td>
              )}
              {extra?.columns.map((column, at) => (
                <th key={at} scope="col" className={styles['extra']} title={extra.title} data-extra>
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          {groups.map(({ label, order, rows, caption }, group) => (
            <tbody key={group} data-order={order}>
              {isTight && label !== undefined && (
                <tr>
                  <th scope="rowgroup" colSpan={span} className={styles['heading']}>
                    {label}
                  </th>
                </tr>
              )}
              {rows.map((row, at) => (
                <tr key={at} aria-current={row.isSelected || undefined} data-testid="version-row">
                  {hasLabels &&
                    at === 0 &&
                    (label === undefined ? (
                      <td rowSpan={rows.length} />
                    ) : (
                      <th scope="rowgroup" rowSpan={rows.length} className={styles['label']}>
                        {label}
                      </th>
                    ))}
                  {hasValues && <td className={styles['value']}>{row.value}</td>}
                  {columns.map(({ writer }, column) => {
                    const cell = row.version && cells.get(row)?.[column];
                    const raw = row.version && rawEntryText(row.version, writer);
                    return (
                      <td key={writer} className={styles['count']} data-count>
                        {cell && (
                          <span
                            tabIndex={-1}
                            title={raw}
                            data-raw={raw}
                            data-own={cell.isOwn || undefined}
                          >
                            {cell.text}
                          </span>
                        )}
                      </td>
                    );
                  })}
                  {hasNotes && (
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
              {caption !== undefined && (
                <tr>
                  <td colSpan={span} className={styles['caption']}>
                    <p>{caption}</p>
                  </td>
                </tr>
              )}
            </tbody>
          ))}
        </table>
      </div>
      {props.isRaw === undefined && columns.length > 0 && (
        <p className={styles['legend']}>
          {isWide &&
            !isOpened &&
            'Each writer counts its writes in these rows. The filled cell is the write’s own. '}
          {legend !== '' && <>{withPrimes(legend)} </>}
          {more > 0 && link(`${more} more`, () => setPage(page + 1))}
          {page > 0 && !isOpened && link('Newest', () => setPage(0))}
          {link(isOpened ? 'Small numbers' : 'Raw entries', () => setOpened(!isOpened))}
        </p>
      )}
    </div>
  );
}
