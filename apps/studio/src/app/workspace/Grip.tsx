/** The edge of a column, by which the pointer or the arrow keys change its width. */
import { type PointerEvent, useState } from 'react';
import styles from './Workspace.module.css';

interface GripProps {
  readonly label: string;
  readonly edge: 'left' | 'right';
  /** In CSS pixels. */
  readonly width: number;
  /** Without a width, the column gets its usual one. */
  readonly onResize: (width: number | undefined) => void;
}

const STEP = 24;

export function Grip({ label, edge, width, onResize }: GripProps) {
  const outward = edge === 'right' ? 1 : -1;
  const [otherEdge, setOtherEdge] = useState<number>();
  function grab({ currentTarget, pointerId, clientX }: PointerEvent) {
    currentTarget.setPointerCapture(pointerId);
    setOtherEdge(clientX - outward * width);
  }
  return (
    <div
      role="separator"
      aria-label={label}
      aria-orientation="vertical"
      aria-valuenow={Math.round((100 * width) / window.innerWidth)}
      tabIndex={0}
      className={styles['grip']}
      data-edge={edge}
      onPointerDown={grab}
      onPointerMove={({ clientX }) =>
        otherEdge !== undefined && onResize(outward * (clientX - otherEdge))
      }
      onLostPointerCapture={() => setOtherEdge(undefined)}
      onDoubleClick={() => onResize(undefined)}
      onKeyDown={({ key }) => {
        const step = { ArrowLeft: -STEP, ArrowRight: STEP }[key];
        if (step !== undefined) onResize(width + outward * step);
      }}
    />
  );
}
