/** A vector where room is short. It is drawn whole, or else a button opens its table: no column is hidden. */
import type { VersionVector } from '@stormglass/contract';
import { type Share, shareColumnsOf } from './counter-shares.ts';
import { Shares, Total } from './Shares.tsx';
import { useColumns } from './use-columns.ts';
import { useRoom } from './use-room.ts';
import { type Column, countIn, linesOf } from './vector-columns.ts';
import { captionOf } from './vector-order.ts';
import { Vector, type VectorProps } from './Vector.tsx';
import { VectorDialog } from './VectorDialog.tsx';
import { VersionTable } from './VersionTable.tsx';
import styles from './Vector.module.css';

const LINES_MAX = 2;

export interface FittedVectorProps extends Omit<VectorProps, 'table' | 'lookOf'> {
  /** For a cache's copy: the store's version. The columns that are behind it are amber. */
  readonly stored?: VersionVector | undefined;
  /** A counter's shares, which stand in place of its vector. */
  readonly shares?: readonly Share[] | undefined;
  /**
   * For a row of a list: the entries that it has room for. Without it, the vector may take two lines of the
   * nearest element that has `data-vector-room`.
   */
  readonly entriesMax?: number | undefined;
  /** The text of the button. By default it counts the entries. */
  readonly opener?: string | undefined;
}

function WholeVersion({ version, writer, holder, stored, shares }: FittedVectorProps) {
  const own = { name: holder ?? 'the write', version, writer, label: holder };
  const rows = stored ? [own, { name: 'the store', version: stored, label: 'Store' }] : [own];
  return (
    <>
      <VersionTable
        title="All entries"
        hasLegend
        groups={[{ rows, kind: stored && 'compared', caption: captionOf(rows) }]}
      />
      {shares && <Shares shares={shares} />}
    </>
  );
}

export function FittedVector(props: FittedVectorProps) {
  const { stored, shares, entriesMax, opener, ...vector } = props;
  const { version, holder } = vector;
  const [room, ref] = useRoom();
  const entries = useColumns([version], vector.stacksTime);
  const columns = shares ? shareColumnsOf(shares).columns : entries;
  const fits =
    entriesMax === undefined
      ? room === undefined || linesOf(columns, room.widthPx / room.emPx).length <= LINES_MAX
      : columns.length <= entriesMax;
  const lookOf = (column: Column) =>
    stored && countIn(version, column) < countIn(stored, column) ? 'behind' : undefined;
  const [singular, plural] = shares ? ['share', 'shares'] : ['entry', 'entries'];
  const place = holder === 'store' ? 'the store' : `the cache of ${holder}`;
  return (
    <>
      <span ref={ref} className={styles['probe']} />
      {!fits ? (
        <>
          {shares && <Total shares={shares} />}
          <VectorDialog
            text={opener ?? `${columns.length} ${columns.length === 1 ? singular : plural}`}
            title={holder === undefined ? 'The whole version' : `The version in ${place}`}
          >
            <WholeVersion {...props} />
          </VectorDialog>
        </>
      ) : shares ? (
        <Shares shares={shares} />
      ) : (
        <Vector {...vector} lookOf={lookOf} />
      )}
    </>
  );
}
