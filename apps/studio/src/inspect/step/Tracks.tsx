/** The steps as stops on a track for each run or branch. Only those near the current one are drawn. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { Mark } from '../../base/run/marks/Mark.tsx';
import type { MarkKind } from '../../base/run/marks/mark-shapes.ts';
import styles from './Tracks.module.css';

export interface TrackStop {
  readonly track: number;
  /** Without it the stop is a dot. */
  readonly text: string | undefined;
  readonly title: string;
  readonly mark: MarkKind | undefined;
  readonly isBad: boolean;
}

interface TracksProps {
  readonly labels: readonly ReactNode[];
  readonly count: number;
  readonly stopAt: (index: number) => TrackStop;
  readonly current: number;
  readonly onSelect: (index: number, isShifted: boolean) => void;
}

const DRAWN_MAX = 120;

export function Tracks({ labels, count, stopAt, current, onSelect }: TracksProps) {
  const first = Math.max(0, Math.min(count - DRAWN_MAX, current - DRAWN_MAX / 2));
  const stops = Array.from({ length: Math.min(count, DRAWN_MAX) }, (_, at) => stopAt(first + at));
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [frame, stop] = [box.current, box.current?.querySelector<HTMLElement>('[aria-current]')];
    if (!frame || !stop) return;
    frame.scrollLeft = stop.offsetLeft - (frame.clientWidth - stop.offsetWidth) / 2;
    frame.scrollTop = stop.offsetTop - (frame.clientHeight - stop.offsetHeight) / 2;
  }, [current, count]);
  return (
    <div
      ref={box}
      className={styles['tracks']}
      style={{
        gridTemplateColumns: `max-content repeat(${stops.length}, minmax(max-content, 1fr))`,
      }}
      role="group"
      aria-label="Steps"
      tabIndex={0}
      data-many={labels.length > 2 || undefined}
      data-testid="step-tracks"
    >
      {labels.map((label, track) => (
        <div key={track} style={{ gridRow: track + 1 }}>
          <span>{label}</span>
          <hr />
          {current >= 0 && <hr style={{ gridColumnEnd: current - first + 3 }} data-past />}
        </div>
      ))}
      {stops.map(({ track, text, title, mark, isBad }, at) => (
        <button
          key={first + at}
          type="button"
          style={{ gridArea: `${track + 1} / ${at + 2}` }}
          // The arrow keys walk the stops, and Space must still play after a click.
          tabIndex={-1}
          onMouseDown={(event) => event.preventDefault()}
          onClick={({ shiftKey }) => onSelect(first + at, shiftKey)}
          title={title}
          aria-label={text === undefined ? title : undefined}
          aria-current={first + at === current ? 'step' : undefined}
          data-dot={text === undefined || undefined}
          data-bad={isBad || undefined}
        >
          {mark !== undefined && <Mark kind={mark} size={text === undefined ? 10 : 14} />}
          {text}
        </button>
      ))}
    </div>
  );
}
