/**
 * The picture with three floors: functions over caches over the store. The top floor gets the room that it
 * asks for, and the lower floors shrink for it.
 */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { createContext, type ReactNode, useMemo, useState } from 'react';
import { IconButton } from '../ui/Button.tsx';
import { useBox } from '../ui/use-box.ts';
import { type CacheContents, type HeldKey, sharedCardsOf } from './floors.ts';
import { Cache, MoreKeys, Tile } from './DagFloors.tsx';
import { Floors, Nothing } from '../caches-and-store/Floors.tsx';
import styles from './Picture.module.css';

interface TopFloorRoom {
  /** The pixels at the top that the floor's title takes. */
  readonly inset: number;
  readonly askFor: (height: number) => void;
}

export const TopFloor = createContext<TopFloorRoom | undefined>(undefined);

interface PictureProps {
  /** Gives the picture its height. */
  readonly className?: string | undefined;
  readonly caches: readonly CacheContents[];
  readonly store: readonly HeldKey[];
  /**
   * `strips` keeps the lower floors small, until the reader opens them. `foldable` does so in a low picture,
   * and otherwise lets the reader fold them.
   */
  readonly floors?: 'strips' | 'foldable' | 'none' | undefined;
  /** It takes the height that its top floor asks for, up to two thirds of the window. */
  readonly grows?: boolean | undefined;
  /** Names the top floor, and stands below that name. */
  readonly title?: ReactNode;
  readonly corner?: ReactNode;
  /** Stand below the names of the lower floors. */
  readonly cachesTitle?: ReactNode;
  readonly storeTitle?: ReactNode;
  /** One line on the caches' floor, below the cards. */
  readonly cachesNote?: string | undefined;
  /** The floors list all keys of one run, so those without room are counted. */
  readonly countsKeys?: boolean | undefined;
  /** Stand where no key is shown. */
  readonly noCaches?: string | undefined;
  readonly noKeys?: string | undefined;
  /** Other lower floors, which the picture shows while `floors` is `none`. */
  readonly below?: ReactNode;
  /** The top floor. */
  readonly children: ReactNode;
}

/** The forms of the lower floors, with their height together and the keys in a cache's card. */
const FORMS = {
  tall: { height: 356, rows: 3 },
  short: { height: 236, rows: 1 },
  strips: { height: 98, rows: 0 },
};
const NARROW = 640;
/** The pixels that the top floor gives up, so that the lower floors can show vectors. */
const VECTORS_BONUS = 60;
/** A higher picture opens its foldable floors by itself. */
const HIGH = 664;
/** The width that a card or a tile needs. */
const CARD_WIDTH = 168;
const TITLE_WIDTH = 160;

/** At least one, and as many as have room for their whole key and a short value. */
function tilesInStrip(store: readonly HeldKey[], room: number): number {
  let used = 64;
  const first = store.findIndex(
    ({ name, version }) => (used += 7.8 * name.length + (version ? 300 : 104)) > room,
  );
  return first === -1 ? store.length : Math.max(1, first);
}

export function Picture(props: PictureProps) {
  const { className = '', caches, store, floors, title, corner, grows, children } = props;
  const [{ width, height }, ref] = useBox();
  const [wanted, askFor] = useState(260);
  const [isChosen, setOpened] = useState<boolean>();
  const inset = (title ?? corner) === undefined ? 20 : 60;
  const room = useMemo(() => ({ inset, askFor }), [inset]);
  const isNarrow = width < NARROW;
  const fits = (form: keyof typeof FORMS, bonus = 0) =>
    height - FORMS[form].height + bonus >= wanted;
  // Vectors are worth a tighter top floor.
  const isShort = fits('short', store[0]?.version === undefined ? 0 : VECTORS_BONUS);
  const fitting = fits('tall') && !isNarrow ? 'tall' : isShort ? 'short' : 'strips';
  const isFolded = floors !== undefined || fitting === 'strips';
  const isHigh = height > HIGH && !isNarrow;
  const isOpened = isChosen ?? (floors === 'foldable' && isHigh);
  const opened = isHigh && isChosen === true ? 'tall' : 'short';
  const form = isFolded ? (isOpened ? opened : 'strips') : fitting;
  const places = Math.max(2, Math.floor((width - (isNarrow ? 0 : TITLE_WIDTH)) / CARD_WIDTH));
  const cards = sharedCardsOf(caches, Math.min(4, places));
  const tiles = store.slice(
    0,
    form === 'strips'
      ? tilesInStrip(store, width - TITLE_WIDTH)
      : isNarrow
        ? 1
        : width < 960
          ? 2
          : 3,
  );
  const Chevron = isOpened ? ChevronDown : ChevronUp;
  return (
    <div
      ref={ref}
      className={`${styles['picture']} ${className}`}
      style={grows ? { minHeight: `min(${wanted + FORMS[form].height}px, 68dvh)` } : undefined}
      data-floors={form}
      data-narrow={isNarrow || undefined}
      data-testid="picture"
    >
      <svg className={styles['trips']} data-layer="trips" aria-hidden />
      <div className={styles['functions']}>
        <TopFloor value={room}>{children}</TopFloor>
        {title !== undefined && (
          <p className={styles['floor']}>
            <b>Functions</b> <span>{title}</span>
          </p>
        )}
        {corner !== undefined && <div className={styles['corner']}>{corner}</div>}
      </div>
      {floors !== 'none' && (
        <Floors
          className={styles['lower']}
          size="card"
          form={form === 'strips' ? form : 'wide'}
          pipes={cards.map((card) => ({ from: `cache-${card[0]?.worker}`, to: 'floor' }))}
          cachesNote={props.cachesTitle}
          caches={
            cards.length === 0 ? (
              <Nothing>{props.noCaches}</Nothing>
            ) : (
              cards.map((card) => (
                <Cache
                  key={card[0]?.worker}
                  caches={card}
                  rows={FORMS[form].rows}
                  noKeys={props.noCaches}
                  countsKeys={props.countsKeys === true}
                />
              ))
            )
          }
          afterCaches={
            <>
              {isFolded && caches.some(({ held = [] }) => held.length > 0) && (
                <span className={styles['fold']}>
                  <IconButton
                    label={`${isOpened ? 'Fold' : 'Open'} the caches and the store`}
                    onPress={() => setOpened(!isOpened)}
                  >
                    <Chevron size={16} aria-hidden />
                  </IconButton>
                </span>
              )}
              {props.cachesNote !== undefined && (
                <p className={styles['note']}>
                  <span data-over-marks data-testid="caches-note">
                    {props.cachesNote}
                  </span>
                </p>
              )}
            </>
          }
          storeNote={props.storeTitle ?? 'Keeps every key'}
          store={
            <>
              {tiles.length === 0 && <Nothing>{props.noKeys}</Nothing>}
              {tiles.map((tile) => (
                <Tile key={tile.name} tile={tile} isStrip={form === 'strips'} />
              ))}
              {(form === 'strips' || props.countsKeys) && store.length > tiles.length && (
                <span className={styles['more']}>
                  <MoreKeys keys={store.slice(tiles.length)} title="More keys in the store" />
                </span>
              )}
            </>
          }
        />
      )}
      {props.below}
    </div>
  );
}
