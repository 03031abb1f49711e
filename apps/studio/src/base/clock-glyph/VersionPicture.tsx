/** A lesson's writes of a key as cards in a graph, with concurrent ones side by side. */
import { useMemo, useState } from 'react';
import { useBox } from '../ui/use-box.ts';
import { cellName, cellsFrom, columnsOf, shownCardsOf } from './picture-layout.ts';
import { PictureLines } from './PictureLines.tsx';
import { type GraphWrite, placeWrites, writerOfCard } from './version-graph.ts';
import { Vector } from './Vector.tsx';
import styles from './VersionPicture.module.css';

export interface PictureWrite extends GraphWrite {
  readonly value?: string | undefined;
  readonly by?: string | undefined;
}

const VERTICAL_BELOW_PX = 560;
const COLUMN_PX = 250;
const COLUMNS_MIN = 3;

/** @param writes oldest first */
export function VersionPicture({ writes }: { readonly writes: readonly PictureWrite[] }) {
  const [{ width }, ref] = useBox();
  const [paged, setPaged] = useState(Infinity);
  const [isUnfolded, setUnfolded] = useState(false);
  const placed = useMemo(() => placeWrites(writes), [writes]);
  const isVertical = width < VERTICAL_BELOW_PX;
  const room = Math.max(COLUMNS_MIN, Math.floor(width / COLUMN_PX));
  const end = Math.max(0, ...placed.map(({ column }) => column));
  const last = Math.min(end, Math.max(room - 1, paged));
  const first = Math.max(0, last - room + 1);
  const shown = shownCardsOf(placed, [first, last], isUnfolded);
  const lines = shown.flatMap(({ write, column, parents }) =>
    parents
      .filter((parent) => shown.includes(parent))
      .map((parent) => [...cellsFrom(parent, column), cellName(write.id, column)]),
  );
  const pageTo = (column: number, count: number, word: string) =>
    count > 0 && (
      <button type="button" className={styles['more']} onClick={() => setPaged(column)}>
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
        {columnsOf(placed, shown).map(({ cells, folded }, at) => {
          const isConcurrent = cells.filter(({ card }) => card !== undefined).length + folded > 1;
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
                    <div
                      key={id}
                      className={styles['card']}
                      data-cell={name}
                      data-testid="write-card"
                    >
                      <div className={styles['top']}>
                        <b
                          className={styles['value']}
                          data-long={(card.write.value?.length ?? 0) > 12 || undefined}
                        >
                          {card.write.value}
                        </b>
                        <span>{card.write.by}</span>
                      </div>
                      <div className={styles['vector']}>
                        <Vector version={card.write.version} writer={writerOfCard(card)} isInline />
                      </div>
                    </div>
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
      </div>
    </div>
  );
}
