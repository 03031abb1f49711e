/** The cards of the lower floors: a cache, a comparison of versions, and a tile of the store. */
import type { ReactNode } from 'react';
import { legendOf } from '../clock-glyph/clock-entries.ts';
import { Copy, type CopyVersion, Siblings } from '../clock-glyph/Copy.tsx';
import { type Comparison, joinGroupsOf } from '../clock-glyph/join-groups.tsx';
import { useColumns } from '../clock-glyph/use-columns.ts';
import { widthOf } from '../clock-glyph/vector-columns.ts';
import { versionsIn, VersionTable } from '../clock-glyph/VersionTable.tsx';
import { Mark } from '../ui/Mark.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';
import styles from './Cards.module.css';

/** A longer value is no figure, and gets smaller type. */
const FIGURE_LENGTH_MAX = 8;

export interface ShownValue {
  readonly value: string;
  /** The whole value, if `value` is a part of it. */
  readonly whole?: string | undefined;
  readonly version?: CopyVersion | undefined;
}

export const Figure = ({ value, whole }: ShownValue) => (
  <span
    className={styles['figure']}
    title={whole === undefined || whole === value ? value : `${value}\n${whole}`}
    data-long={value.length > FIGURE_LENGTH_MAX || undefined}
  >
    {value}
  </span>
);

export interface CacheRow extends ShownValue {
  readonly label: string;
  /** The label is the name of a key. */
  readonly isKey?: boolean | undefined;
  readonly mark?: MarkKind | undefined;
  /** By default only the first row has large figures. */
  readonly isLead?: boolean | undefined;
}

interface CacheCardProps {
  readonly worker: string;
  /** Tells two cards of one worker apart. */
  readonly anchor?: string | undefined;
  readonly isCurrent?: boolean | undefined;
  readonly rows: readonly CacheRow[];
  /** Stands in place of the rows, if there are none. */
  readonly empty?: string | undefined;
  /** Stand at the end of the heading. */
  readonly children?: ReactNode;
}

export function CacheCard({
  worker,
  anchor = worker,
  isCurrent,
  rows,
  empty,
  children,
}: CacheCardProps) {
  return (
    <div
      className={styles['cache']}
      data-anchor={`cache-${anchor}`}
      data-current={isCurrent || undefined}
      data-testid={`cache-${worker}`}
    >
      <div className={styles['title']}>
        <b>Cache of {worker}</b> {children}
      </div>
      {rows.length === 0 && (
        <p className={styles['held']} data-empty>
          {empty}
        </p>
      )}
      {rows.map(({ label, isKey, mark, isLead, ...shown }, at) => (
        <div key={at} className={styles['held']} data-lead={(isLead ?? at === 0) || undefined}>
          <Copy
            label={
              <span className={styles['label']}>
                {mark !== undefined && <Mark kind={mark} size={13} />}
                <span className="ellipsis" title={label}>
                  {isKey ? <code>{label}</code> : label}
                </span>
              </span>
            }
            value={<Figure {...shown} />}
            version={shown.version}
          />
        </div>
      ))}
    </div>
  );
}

interface ComparisonCardProps {
  readonly comparison: Comparison;
  /** With a heading, the card also explains its columns. */
  readonly heading?: ReactNode;
  readonly anchor?: string | undefined;
}

export function ComparisonCard({ comparison, heading, anchor }: ComparisonCardProps) {
  const groups = joinGroupsOf(comparison);
  const versions = groups.flatMap(versionsIn);
  const cellsEm = widthOf(useColumns(versions));
  return (
    <div
      className={styles['comparison']}
      style={{
        flexBasis: `calc(${cellsEm} * var(--large-vector-text, 24px) + var(--comparison-text, 34em))`,
      }}
      data-comparison
      data-anchor={anchor}
      data-current={anchor !== undefined || undefined}
      data-testid="step-verdict"
    >
      {heading !== undefined && (
        <header>
          <span>{heading}</span> <small>{legendOf(versions)}</small>
        </header>
      )}
      <div role="group" aria-label="Comparison" tabIndex={0}>
        <VersionTable title="The compared versions" groups={groups} isLarge />
      </div>
    </div>
  );
}

interface StoreTileProps extends ShownValue {
  /** The key, or the replica. */
  readonly name: string;
  /** Replaces the name. */
  readonly title?: ReactNode;
  readonly note?: ReactNode;
  readonly tone?: 'bad' | 'now' | undefined;
}

export function StoreTile({ name, title, note, tone, ...shown }: StoreTileProps) {
  return (
    <div
      className={styles['tile']}
      data-anchor={`store store-${name.replaceAll(/\s/gu, '_')}`}
      data-tone={tone}
      data-testid={`stored-${name}`}
    >
      <Copy
        label={
          <p>
            <span className="ellipsis" title={name}>
              {title ?? <code>{name}</code>}
            </span>{' '}
            {Boolean(note) && <span>{note}</span>}
            <Siblings count={shown.version?.siblings} />
          </p>
        }
        value={<Figure {...shown} />}
        version={shown.version && { ...shown.version, siblings: undefined }}
      />
    </div>
  );
}
