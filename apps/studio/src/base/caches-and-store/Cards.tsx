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
/** Beside a longer key, a vector moves to the next line sooner, so that the key is not cut to a stub. */
const KEY_LENGTH_MAX = 12;

const isLongKey = (name = '') => name.length > KEY_LENGTH_MAX || undefined;

/** A copy of a key, as a row of a cache or as a tile of the store. */
export interface ShownCopy {
  /** A key's name, or words such as `its copy`. */
  readonly label?: ReactNode;
  /** The key, for a mark that arrives at it. */
  readonly name?: string | undefined;
  readonly mark?: MarkKind | undefined;
  readonly value: string;
  /** The whole value, if `value` is a part of it. */
  readonly whole?: string | undefined;
  readonly version?: CopyVersion | undefined;
  readonly note?: ReactNode;
  readonly tone?: 'bad' | 'now' | 'stale' | undefined;
  /** By default only a card's first row has large figures. */
  readonly isLead?: boolean | undefined;
}

export const Figure = ({ value, whole }: Pick<ShownCopy, 'value' | 'whole'>) => (
  <span
    className={styles['figure']}
    title={whole === undefined || whole === value ? value : `${value}\n${whole}`}
    data-long={value.length > FIGURE_LENGTH_MAX || undefined}
  >
    {value}
  </span>
);

const Label = ({ label, name, mark }: Partial<ShownCopy>) => (
  <>
    {mark !== undefined && <Mark kind={mark} size={13} isSpoken={name !== undefined} />}
    <span className="ellipsis" title={typeof label === 'string' ? label : name}>
      {label ?? <code>{name}</code>}
    </span>
  </>
);

/** A row that is `undefined` keeps its place free. */
export const CopyRows = ({ rows }: { readonly rows: readonly (ShownCopy | undefined)[] }) =>
  rows.map((row, at) => (
    <div
      key={at}
      className={styles['held']}
      data-key={row?.name}
      data-long-key={isLongKey(row?.name)}
      data-lead={(row && (row.isLead ?? at === 0)) || undefined}
      data-tone={row?.tone}
    >
      {row && (
        <Copy
          label={
            <span className={styles['label']}>
              <Label {...row} />
            </span>
          }
          value={<Figure {...row} />}
          version={row.version}
          note={row.note}
        />
      )}
    </div>
  ));

interface CacheCardProps {
  readonly worker: string;
  /** The further workers that share the card. Its rows then scroll. */
  readonly others?: readonly string[] | undefined;
  /** Replaces `Cache of w1`. */
  readonly title?: ReactNode;
  /** Tells two cards of one worker apart. */
  readonly anchor?: string | undefined;
  readonly isCurrent?: boolean | undefined;
  readonly isDead?: boolean | undefined;
  readonly rows: readonly (ShownCopy | undefined)[];
  /** Stands in place of the rows, if there are none. */
  readonly empty?: string | undefined;
  /** Stand at the end of the heading. */
  readonly children?: ReactNode;
}

export function CacheCard(props: CacheCardProps) {
  const { worker, others = [], title, anchor = worker, rows, empty, children } = props;
  const workers = [worker, ...others].join(' ');
  return (
    <div
      className={styles['cache']}
      data-anchor={`cache-${anchor}`}
      data-place={`cache-${anchor}`}
      data-workers={workers}
      data-current={props.isCurrent || undefined}
      data-dead={props.isDead || undefined}
      data-testid={`cache-${worker}`}
    >
      <div className={styles['title']}>
        <b>{title ?? `Cache of ${worker}`}</b> {children}
      </div>
      {rows.length === 0 && empty !== undefined && (
        <p className={styles['held']} data-empty>
          {empty}
        </p>
      )}
      {others.length > 0 && rows.length > 0 ? (
        <div className={styles['shared']} role="group" aria-label={workers} tabIndex={0}>
          <CopyRows rows={rows} />
        </div>
      ) : (
        <CopyRows rows={rows} />
      )}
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

interface StoreTileProps extends ShownCopy {
  /** The key, or the replica. */
  readonly name: string;
  /** It keeps its place free. */
  readonly isAbsent?: boolean | undefined;
  /** The steps that have led to its value. They stand below its name. */
  readonly rows?: readonly ShownCopy[] | undefined;
}

export function StoreTile({ note, tone, version, isAbsent, rows, ...shown }: StoreTileProps) {
  const { name } = shown;
  const isInline = version?.isInline === true;
  return (
    <div
      className={styles['tile']}
      data-anchor={`store store-${name.replaceAll(/\s/gu, '_')}`}
      data-place={`stored-${name}`}
      data-key={name}
      data-long-key={isLongKey(name)}
      data-tone={tone}
      data-absent={isAbsent || undefined}
      data-testid={`stored-${name}`}
      {...(rows && { role: 'group', 'aria-label': name, tabIndex: 0 })}
    >
      <Copy
        label={
          <p>
            <span className={styles['key']}>
              <Label {...shown} />
            </span>{' '}
            {Boolean(note) && <span>{note}</span>}
            {!isInline && <Siblings count={version?.siblings} />}
          </p>
        }
        value={<Figure {...shown} />}
        version={isInline ? version : version && { ...version, siblings: undefined }}
      />
      {rows && <CopyRows rows={rows} />}
    </div>
  );
}
