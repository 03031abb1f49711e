/**
 * Versions of one key as rows under shared columns. Arrows, tints and verdicts are computed from the rows.
 */
import type { VersionVector } from '@stormglass/contract';
import type { ShownVersion } from '@stormglass/core';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { Fragment, type CSSProperties, type ReactNode } from 'react';
import { legendOf } from './clock-entries.ts';
import { useColumns } from './use-columns.ts';
import { useTableFit } from './use-table-fit.ts';
import { type Column, columnsOf, countIn } from './vector-columns.ts';
import { type Caption, verdictOf } from './vector-order.ts';
import { type CellLook, Cells, Vector } from './Vector.tsx';
import { VectorDialog } from './VectorDialog.tsx';
import styles from './VersionTable.module.css';
import vectorStyles from './Vector.module.css';

export interface VersionRow {
  /** Without it the row has no vector, because its version is unknown. */
  readonly version?: VersionVector | undefined;
  readonly writer?: ShownVersion['writer'];
  readonly holder?: string | undefined;
  /** The run's letter. Where room is short, it is all that stays before the cells. */
  readonly badge?: ReactNode;
  readonly label?: ReactNode;
  readonly value?: ReactNode;
  readonly note?: ReactNode;
  /** Stand after the cells, one for each of the table's `headings`. */
  readonly details?: readonly ReactNode[] | undefined;
  readonly isSelected?: boolean | undefined;
}

export interface VersionGroup {
  readonly rows: readonly VersionRow[];
  /**
   * `compared` rows get arrows and a verdict. `join` is the join of the group before it, and `put` is
   * compared with the `join` before it.
   */
  readonly kind?: 'compared' | 'join' | 'put' | undefined;
  readonly caption?: Caption | undefined;
  /** The words of a line above the group. */
  readonly divider?: string | undefined;
}

export interface VersionTableProps {
  /** Names the table for a screen reader. */
  readonly title: string;
  readonly groups: readonly VersionGroup[];
  /** The column headings of the rows' `details`. */
  readonly headings?: readonly string[] | undefined;
  /** The counts are large, and the captions stand beside their rows, as long as there is room for that. */
  readonly isLarge?: boolean | undefined;
  /** Explains further slots and millions below the rows. */
  readonly hasLegend?: boolean | undefined;
  /** For a long list: a row that would need a third line shows a button. */
  readonly isList?: boolean | undefined;
}

const LIST_LINES_MAX = 2;

export const versionsIn = (group: VersionGroup | undefined): VersionVector[] =>
  group?.rows.map(({ version }) => version).filter((version) => version !== undefined) ?? [];

interface Layout {
  readonly columns: readonly Column[];
  readonly lines: readonly (readonly Column[])[];
  readonly isCompact: boolean;
  readonly isButton: boolean;
  readonly differs: (column: Column) => boolean;
}

type LineProps = Pick<Layout, 'differs'> & { readonly line: readonly Column[] };

const Names = ({ line, differs }: LineProps) => (
  <div className={styles['cells']} aria-hidden>
    <span className={vectorStyles['names']}>
      <Cells
        columns={line}
        cellOf={(column) => ({
          'data-differs': differs(column) || undefined,
          children: <b>{column.name}</b>,
        })}
      />
    </span>
  </div>
);

function Signs({ line, differs, pair }: LineProps & { readonly pair: readonly VersionVector[] }) {
  const cellOf = (column: Column) => {
    const [upper = 0, lower = 0] = pair.map((version) => countIn(version, column));
    const Arrow = upper > lower ? ArrowUp : ArrowDown;
    return {
      'data-differs': differs(column) || undefined,
      'data-sign': upper === lower ? 'equal' : upper > lower ? 'up' : 'down',
      children: upper === lower ? '=' : <Arrow strokeWidth={3} />,
    };
  };
  return (
    <div className={styles['cells']} aria-hidden>
      <span className={vectorStyles['signs']}>
        <Cells columns={line} cellOf={cellOf} />
      </span>
    </div>
  );
}

const Text = ({ label, value, note }: VersionRow) => (
  <>
    {label !== undefined && <span className={styles['label']}>{label}</span>}{' '}
    {value !== undefined && <b className={styles['value']}>{value}</b>}{' '}
    {Boolean(note) && <span className={styles['note']}>{note}</span>}
  </>
);

const differsIn = (versions: readonly VersionVector[], column: Column): boolean =>
  new Set(versions.map((version) => countIn(version, column))).size > 1;

interface GroupProps {
  readonly group: VersionGroup;
  readonly before: VersionGroup | undefined;
  readonly layout: Layout;
}

function Group({ group, before, layout }: GroupProps) {
  const { rows, kind, caption } = group;
  const { columns, lines, isCompact, isButton, differs } = layout;
  const versions = versionsIn(group);
  const compared = kind === 'join' ? versionsIn(before) : kind === 'compared' ? versions : [];
  const lookOf = (version: VersionVector, column: Column): CellLook | undefined => {
    const isLargest = compared.every((other) => countIn(other, column) <= countIn(version, column));
    return kind && (isLargest && differsIn(compared, column) ? 'larger' : 'lesser');
  };
  const hasSigns = kind === 'compared' && versions.length === 2 && !isButton;
  // Where room is short, a row's text moves above the cells, unless nothing else would name the row.
  const isMoved = (row: VersionRow) =>
    isCompact && (row.badge !== undefined || rows.length === 1 || kind === undefined);
  const isMovedTogether = kind === 'compared';
  const moved = (some: readonly VersionRow[]) => (
    <p className={styles['moved']}>
      {some.map((row, at) => (
        <span key={at}>
          {some.length > 1 && row.badge} <Text {...row} />
        </span>
      ))}
    </p>
  );
  const rowOf = (row: VersionRow, line: readonly Column[], at: number) => {
    const { version, writer, holder, details = [] } = row;
    const isFirst = line === lines[0];
    const hasText = (row.label ?? row.value ?? row.note) !== undefined;
    return (
      <Fragment key={at}>
        {at === 1 && hasSigns && <Signs line={line} differs={differs} pair={versions} />}
        <div
          className={styles['row']}
          aria-current={row.isSelected || undefined}
          data-testid={isFirst ? 'version-row' : undefined}
        >
          {isFirst && isMoved(row) && !isMovedTogether && hasText && moved([row])}
          <div className={styles['lead']}>
            {row.badge} {!isMoved(row) && <Text {...row} />}
          </div>{' '}
          <div className={styles['cells']}>
            {version &&
              (isButton ? (
                <VectorDialog text={`${columnsOf([version]).length} entries`} title="All entries">
                  <VersionTable
                    title="All entries"
                    hasLegend
                    groups={[{ rows: [{ version, writer }] }]}
                  />
                </VectorDialog>
              ) : (
                <Vector
                  {...{ version, writer, holder }}
                  table={{ columns, line, differs }}
                  lookOf={(column) => lookOf(version, column)}
                />
              ))}
          </div>{' '}
          {line === lines.at(-1) && details.length > 0 && (
            <div className={styles['details']}>
              {details.map((detail, index) => (
                <span key={index}>{detail} </span>
              ))}
            </div>
          )}
        </div>
      </Fragment>
    );
  };
  return (
    <div
      className={styles['group']}
      data-kind={kind}
      data-tone={caption?.tone}
      data-verdict={kind === 'compared' && !isButton ? verdictOf(versions) : undefined}
      data-join={kind === 'join' || undefined}
    >
      {isMovedTogether && rows.some(isMoved) && moved(rows.filter(isMoved))}
      <div className={styles['rows']}>
        {lines.map((line, index) => (
          <Fragment key={index}>
            {(lines.length > 1 || (isCompact && kind === 'compared' && before === undefined)) && (
              <Names line={line} differs={differs} />
            )}
            {rows.map((row, at) => rowOf(row, line, at))}
          </Fragment>
        ))}
      </div>
      {caption && (
        <p className={styles['caption']} data-testid="version-caption">
          <b>{caption.title}</b> <span>{caption.text}</span>
        </p>
      )}
    </div>
  );
}

export function VersionTable(props: VersionTableProps) {
  const { title, groups, headings = [], isLarge = false } = props;
  const versions = groups.flatMap(versionsIn);
  const columns = useColumns(versions);
  const { tableRef, roomRef, form, lines } = useTableFit(
    columns,
    isLarge,
    JSON.stringify(versions),
  );
  const isCompact = form.startsWith('compact');
  // The text that a comparison moves above its rows would part them from names in the head.
  const hasNamesInGroups = lines.length > 1 || (isCompact && groups[0]?.kind === 'compared');
  const isButton = props.isList === true && lines.length > LIST_LINES_MAX;
  const compared = versionsIn(groups.find(({ kind }) => kind === 'compared'));
  const differs = (column: Column) => form.startsWith('beside') && differsIn(compared, column);
  const layout = { columns, lines: isButton ? [columns] : lines, isCompact, isButton, differs };
  const legend = props.hasLegend ? legendOf(versions) : '';
  const groupAt = (at: number) =>
    groups[at] && (
      <Fragment key={at}>
        {groups[at].divider && <p className={styles['divider']}>{groups[at].divider}</p>}
        <Group group={groups[at]} before={groups[at - 1]} layout={layout} />
      </Fragment>
    );
  const style: CSSProperties & Record<`--${string}`, number> = { '--details': headings.length };
  const hasValues = groups.some(({ rows }) => rows.some(({ value }) => value !== undefined));
  return (
    <div
      ref={tableRef}
      className={styles['table']}
      style={style}
      role="group"
      aria-label={title}
      data-large={isLarge || undefined}
      data-fit={form}
      data-wrapped={layout.lines.length > 1 || undefined}
      data-details={headings.length > 0 || undefined}
      data-captions={groups.some(({ caption }) => caption !== undefined) || undefined}
      data-testid="version-columns"
    >
      <div className={styles['head']}>
        <span ref={roomRef} className={styles['room']} />
        {hasValues && !isLarge && !isCompact && <div className={styles['lead']}>Value</div>}
        {!hasNamesInGroups && <Names line={columns} differs={differs} />}
        {!isCompact && headings.length > 0 && (
          <div className={styles['details']}>
            {headings.map((heading, at) => (
              <span key={at}>{heading}</span>
            ))}
          </div>
        )}
      </div>
      {groups.map((group, at) => {
        if (group.kind === 'put') return undefined;
        const next = groups[at + 1];
        if (next?.kind !== 'put') return groupAt(at);
        const verdict = verdictOf([group, next].flatMap(versionsIn));
        return (
          <div key={at} className={styles['pair']} data-verdict={verdict}>
            {groupAt(at)}
            {groupAt(at + 1)}
          </div>
        );
      })}
      {legend !== '' && <p className={styles['legend']}>{legend}</p>}
    </div>
  );
}
