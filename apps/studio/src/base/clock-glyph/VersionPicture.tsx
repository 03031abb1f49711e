/** A key's writes as cards in a graph, with concurrent ones side by side, and the places that hold them. */
import type { VersionVector } from '@stormglass/contract';
import { writeName } from '@stormglass/core';
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { cellName, cellsFrom, columnsOf, shownCardsOf } from './picture-layout.ts';
import { type Line, PictureLines } from './PictureLines.tsx';
import {
  type GraphWrite,
  isTagged,
  newestIn,
  type PlacedWrite,
  placeWrites,
  writerOfCard,
} from './version-graph.ts';
import { Version, WriteName } from './Version.tsx';
import { VersionColumns } from './VersionColumns.tsx';
import styles from './VersionPicture.module.css';

export interface PictureWrite extends GraphWrite {
  readonly value?: string | undefined;
  readonly by?: ReactNode;
  readonly note?: ReactNode;
  readonly isLost?: boolean | undefined;
}

export interface PictureHolder {
  readonly name: string;
  readonly version: VersionVector;
  readonly value?: string | undefined;
  readonly state: ReactNode;
  readonly isBehind?: boolean | undefined;
  /** Lines lead from a store to the other holders. */
  readonly isStore?: boolean | undefined;
}

interface VersionPictureProps {
  /** Oldest first. */
  readonly writes: readonly PictureWrite[];
  readonly holders?: readonly PictureHolder[] | undefined;
  /** The id of a write that is outlined, and in sight. */
  readonly selected?: string | undefined;
  readonly onSelect?: ((id: string) => void) | undefined;
  /** The columns that compare the vectors stand below the picture, unless this says otherwise. */
  readonly columns?: 'elsewhere' | 'none' | undefined;
}

const VERTICAL_BELOW_PX = 560;
const COLUMN_PX = 250;
const COLUMNS_MIN = 3;
/** The characters of two lines. */
const NARROW_CARD_ROOM = 24;

function useWidth() {
  const ref = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = () => setWidth(ref.current?.clientWidth ?? 0);
    measure();
    const observer = new ResizeObserver(measure);
    if (ref.current !== null) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return [ref, width] as const;
}

export function VersionPicture(props: VersionPictureProps) {
  const { writes, holders = [], selected, onSelect, columns } = props;
  const [ref, width] = useWidth();
  const [paged, setPaged] = useState<{ readonly last: number; readonly from: unknown }>();
  const [isUnfolded, setUnfolded] = useState(false);
  const placed = useMemo(() => placeWrites(writes), [writes]);
  const holderColumns = Math.min(1, holders.length);
  const isVertical = width < VERTICAL_BELOW_PX + holderColumns * COLUMN_PX;
  const room = Math.max(COLUMNS_MIN, Math.floor(width / COLUMN_PX) - holderColumns);
  const end = Math.max(0, ...placed.map(({ column }) => column));
  const anchor = placed.find(({ write }) => write.id === selected)?.column ?? end;
  const wanted = paged !== undefined && paged.from === selected ? paged.last : anchor + room - 2;
  const last = Math.min(end, Math.max(room - 1, wanted));
  const first = Math.max(0, last - room + 1);
  const heldBy = holders.map(({ version }) => newestIn(placed, version));
  const held = new Set(heldBy.flat().map(({ write }) => write.id));
  const kept = new Set([...held, selected ?? '']);
  const shown = shownCardsOf(placed, [first, last], kept, isUnfolded);
  const store = holders.find(({ isStore }) => isStore);
  const lines: Line[] = shown.flatMap(({ write, column, parents }) =>
    parents
      .filter((parent) => shown.includes(parent))
      .map((parent) => ({
        kind: 'saw',
        cells: [...cellsFrom(parent, column), cellName(write.id, column)],
      })),
  );
  for (const [at, { name, isBehind }] of holders.entries()) {
    // Below a vertical picture the holders are a list, which these lines would cross.
    for (const card of heldBy[at]?.filter((one) => shown.includes(one) && !isVertical) ?? [])
      lines.push({
        kind: isBehind ? 'behind' : 'holds',
        cells: [...cellsFrom(card, last + 1), name],
      });
    if (store !== undefined && store.name !== name)
      lines.push({ kind: 'pushes', cells: [store.name, name] });
  }
  const pageTo = (column: number, count: number, word: string) =>
    count > 0 && (
      <button
        type="button"
        className={styles['more']}
        onClick={() => setPaged({ last: column, from: selected })}
      >
        {count} {word}
      </button>
    );
  return (
    <div ref={ref} className={styles['frame']} data-testid="version-picture">
      <div className={styles['paging']}>
        {pageTo(first, placed.filter(({ column }) => column < first).length, 'earlier')}
        {pageTo(last + room - 1, placed.filter(({ column }) => column > last).length, 'later')}
      </div>
      <div className={styles['picture']} data-vertical={isVertical || undefined}>
        <PictureLines lines={lines} isVertical={isVertical} />
        {columnsOf(placed, shown, isVertical ? new Set() : held).map(({ cells, folded }, at) => {
          const cards = cells.filter(({ card }) => card !== undefined).length + folded;
          const isConcurrent = cards > 1;
          return (
            <div
              key={at}
              className={styles['column']}
              role={isConcurrent ? 'group' : undefined}
              aria-label={isConcurrent ? 'Concurrent writes' : undefined}
            >
              {isConcurrent && <b className={styles['concurrent']}>Concurrent</b>}
              <div className={styles['cells']}>
                {cells.map(({ name, id, card }) =>
                  card === undefined ? (
                    <span key={id} className={styles['gap']} data-cell={name} />
                  ) : (
                    <Card
                      key={id}
                      {...{ name, card, onSelect }}
                      room={isVertical ? NARROW_CARD_ROOM : Infinity}
                      isCompared={isConcurrent && columns !== 'none'}
                      isSelected={id === selected}
                    />
                  ),
                )}
              </div>
              {folded > 0 && (
                <button type="button" className={styles['more']} onClick={() => setUnfolded(true)}>
                  and {folded} more
                </button>
              )}
            </div>
          );
        })}
        {holders.length > 0 && <Holders holders={holders} />}
      </div>
      {columns === undefined && shown.some(({ write }) => !isTagged(write.version)) && (
        <Vectors cards={shown} />
      )}
    </div>
  );
}

interface CardProps extends Pick<VersionPictureProps, 'onSelect'> {
  readonly room: number;
  readonly name: string;
  readonly card: PlacedWrite<PictureWrite>;
  /** Its vector stands in columns, so the card has only the write's name. */
  readonly isCompared: boolean;
  readonly isSelected: boolean;
}

function Card({ name, card, isCompared, isSelected, onSelect, room }: CardProps) {
  const { id, version, value, by, note, isLost } = card.write;
  const shown = { version, writer: writerOfCard(card) };
  const Value = onSelect === undefined ? 'b' : 'button';
  return (
    <div
      className={styles['card']}
      data-cell={name}
      data-lost={isLost === true || undefined}
      aria-current={isSelected || undefined}
      data-testid="write-card"
    >
      <div className={styles['top']}>
        {value !== undefined && (
          <Value
            className={styles['value']}
            data-long={value.length > 12 || undefined}
            onClick={() => onSelect?.(id)}
          >
            {value}
          </Value>
        )}
        <span>{by}</span>
      </div>
      <div className={styles['vector']}>
        {isCompared && !isTagged(version) ? (
          <WriteName {...shown} />
        ) : (
          <Version {...shown} room={room} />
        )}
      </div>
      {note !== undefined && <div className={styles['note']}>{note}</div>}
    </div>
  );
}

function Vectors({ cards }: { readonly cards: readonly PlacedWrite<PictureWrite>[] }) {
  const ordered = cards.toSorted((a, b) => a.column - b.column);
  const groups = [...Map.groupBy(ordered, ({ column }) => column).values()].map((beside) => ({
    ...(beside.length > 1 && { label: <b>Concurrent</b>, order: 'concurrent' as const }),
    rows: beside.map((card) => {
      const { version, value, by } = card.write;
      const shown = { version, writer: writerOfCard(card) };
      const hasName = writeName(shown) !== undefined;
      return { ...shown, value, name: hasName ? <WriteName {...shown} /> : by };
    }),
  }));
  return (
    <div className={styles['vectors']}>
      <VersionColumns title="Their version vectors" groups={groups} />
    </div>
  );
}

function Holders({ holders }: { readonly holders: readonly PictureHolder[] }) {
  return (
    <section className={styles['holders']} aria-label="Who holds which">
      <b>Who holds which</b>
      {holders.map(({ name, value, state, isBehind }) => (
        <p key={name} data-cell={name} data-behind={isBehind === true || undefined}>
          <b>{name}</b> <code>{value}</code> <span>{state}</span>
        </p>
      ))}
    </section>
  );
}
