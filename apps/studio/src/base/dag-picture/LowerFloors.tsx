/** The caches and the store below a DAG, in the form for which its picture has room. */
import { ChevronDown, ChevronUp } from 'lucide-react';
import type { ReactNode } from 'react';
import { Floors, Nothing } from '../caches-and-store/Floors.tsx';
import { IconButton } from '../ui/Button.tsx';
import { Cache, MoreKeys, Tile } from './DagFloors.tsx';
import { type CacheContents, type HeldKey, sharedCardsOf } from './floors.ts';
import styles from './Picture.module.css';

export interface FloorContents {
  readonly caches: readonly CacheContents[];
  readonly store: readonly HeldKey[];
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
}

export interface LowerFloorsProps extends FloorContents {
  readonly form: 'tall' | 'short' | 'strips';
  /** The keys in a cache's card. */
  readonly rows: number;
  /** The picture's, in pixels. */
  readonly width: number;
  readonly isNarrow: boolean;
  /** Whether the reader may open and fold the floors. */
  readonly isFolded: boolean;
  readonly isOpened: boolean;
  readonly onOpen: (isOpened: boolean) => void;
}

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

export function LowerFloors(props: LowerFloorsProps) {
  const { caches, store, form, width, isNarrow, isFolded, isOpened } = props;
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
              rows={props.rows}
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
                onPress={() => props.onOpen(!isOpened)}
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
  );
}
