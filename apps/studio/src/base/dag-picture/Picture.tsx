/**
 * The picture with three floors: functions over caches over the store. The top floor gets the room that it
 * asks for, and the lower floors shrink for it.
 */
import { type ComponentType, createContext, type ReactNode, useMemo, useState } from 'react';
import { useBox } from '../ui/use-box.ts';
import type { FloorContents, LowerFloorsProps } from './LowerFloors.tsx';
import styles from './Picture.module.css';

interface TopFloorRoom {
  /** The pixels at the top that the floor's title takes. */
  readonly inset: number;
  readonly askFor: (height: number) => void;
}

export const TopFloor = createContext<TopFloorRoom | undefined>(undefined);

interface PictureProps extends FloorContents {
  /** Gives the picture its height. */
  readonly className?: string | undefined;
  /** The caller passes the component, so that the editor can load it after its first picture. */
  readonly Lower: ComponentType<LowerFloorsProps> | undefined;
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
export function Picture(props: PictureProps) {
  const { className = '', Lower, store, floors, title, corner, grows, children } = props;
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
      {floors !== 'none' && Lower !== undefined && (
        <Lower
          {...props}
          {...{ form, width, isNarrow, isFolded, isOpened }}
          rows={FORMS[form].rows}
          onOpen={setOpened}
        />
      )}
      {props.below}
    </div>
  );
}
