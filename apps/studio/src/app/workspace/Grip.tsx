/** The edge of a region, by which the pointer or the arrow keys change its size. */
import { type PointerEvent, useState } from 'react';
import styles from './Workspace.module.css';

interface GripProps {
  readonly label: string;
  readonly edge: 'left' | 'right' | 'top';
  /** The region's width or height, in CSS pixels. */
  readonly size: number;
  /** Without a size, the region gets its usual one. */
  readonly onResize: (size: number | undefined) => void;
}

const STEP = 24;

export function Grip({ label, edge, size, onResize }: GripProps) {
  const [isTop, outward] = [edge === 'top', edge === 'right' ? 1 : -1];
  const placeOf = ({ clientX, clientY }: PointerEvent) => outward * (isTop ? clientY : clientX);
  const steps: Partial<Record<string, number>> = isTop
    ? { ArrowUp: -STEP, ArrowDown: STEP }
    : { ArrowLeft: -STEP, ArrowRight: STEP };
  const [otherEdge, setOtherEdge] = useState<number>();
  return (
    <div
      role="separator"
      aria-label={label}
      aria-orientation={isTop ? 'horizontal' : 'vertical'}
      aria-valuenow={Math.round((100 * size) / (isTop ? innerHeight : innerWidth))}
      tabIndex={0}
      className={styles['grip']}
      data-edge={edge}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        setOtherEdge(placeOf(event) - size);
      }}
      onPointerMove={(event) => otherEdge !== undefined && onResize(placeOf(event) - otherEdge)}
      onLostPointerCapture={() => setOtherEdge(undefined)}
      onDoubleClick={() => onResize(undefined)}
      onKeyDown={({ key }) => {
        const step = steps[key];
        if (step !== undefined) onResize(size + outward * step);
      }}
    />
  );
}
