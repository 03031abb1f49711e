/** The steps as stops on a track for each run or branch. Only those near the current one are drawn. */
import { type ComponentProps, Fragment, type ReactNode, useLayoutEffect, useRef } from 'react';
import { Mark } from '../ui/Mark.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';
import { SessionMark } from './SessionMark.tsx';
import styles from './Tracks.module.css';

export interface Track {
  readonly label?: ReactNode;
  /** Stands at its end. */
  readonly note?: string | undefined;
  /** It leaves the track above it before this step. */
  readonly forksAt?: number | undefined;
}

export interface TrackStop {
  readonly track: number;
  /** Without it the stop is a dot. */
  readonly text: string | undefined;
  readonly title: string;
  readonly mark: MarkKind | undefined;
  readonly tone?: 'bad' | 'warn' | undefined;
  /** After the step, the run's session goes to this other worker. */
  readonly sessionTo?: string | undefined;
}

interface TracksProps {
  readonly tracks: readonly Track[];
  readonly count: number;
  /** After a fork a step may have a stop on both tracks. */
  readonly stopsAt: (index: number) => readonly TrackStop[];
  readonly current: number;
  /** The steps after the current one may still turn out otherwise, so they are dashed. */
  readonly isOpenEnded?: boolean | undefined;
  readonly onSelect: (index: number, isShifted: boolean) => void;
  /** Opens the session that leaves after this step. */
  readonly onSession?: ((index: number) => void) | undefined;
  /** Lets a stop be dragged. */
  readonly handlersOf?: ((index: number) => ComponentProps<'button'>) | undefined;
}

const DRAWN_MAX = 120;

/** A stop with words takes two columns, so that the next one on another track may begin halfway. */
function placed(steps: readonly (readonly TrackStop[])[]) {
  const ends = new Map<number, number>();
  let start = 1;
  return steps.map((stops) => {
    start = Math.max(start + 1, ...stops.map(({ track }) => ends.get(track) ?? 0));
    const span = stops.some(({ text }) => text !== undefined) ? 2 : 1;
    const width = span + Number(stops.some(({ sessionTo }) => sessionTo !== undefined));
    for (const { track } of stops) ends.set(track, start + width);
    const place = { stops, start, span, width };
    if (width > span) start += width - 1;
    return place;
  });
}

function centreCurrent(frame: HTMLElement): void {
  const stop = [...frame.querySelectorAll<HTMLElement>('[aria-current]')].at(-1);
  frame.scrollLeft = stop ? stop.offsetLeft - (frame.clientWidth - stop.offsetWidth) / 2 : 0;
  frame.scrollTop = stop ? stop.offsetTop - (frame.clientHeight - stop.offsetHeight) / 2 : 0;
}

export function Tracks(props: TracksProps) {
  const { tracks, count, stopsAt, current, isOpenEnded, onSelect, handlersOf } = props;
  const first = Math.max(0, Math.min(count - DRAWN_MAX, current - DRAWN_MAX / 2));
  const steps = placed(
    Array.from({ length: Math.min(count, DRAWN_MAX) }, (_, at) => stopsAt(first + at)),
  );
  const columns = Math.max(2, ...steps.map(({ start, width }) => start + width)) - 2;
  const now = steps[current - first];
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const frame = box.current;
    if (frame === null) return undefined;
    centreCurrent(frame);
    // The step stays in view when a phone is turned, or when an earlier stop gets more words.
    const observer = new ResizeObserver(() => centreCurrent(frame));
    for (const element of [frame, frame.firstElementChild])
      if (element !== null) observer.observe(element);
    return () => observer.disconnect();
  }, [current, count, tracks.length]);
  return (
    <div
      ref={box}
      className={styles['tracks']}
      style={{
        gridTemplateColumns: `max-content ${'minmax(max-content, auto) '.repeat(columns)}${isOpenEnded ? 'minmax(max-content, 1fr)' : 'max-content'}`,
      }}
      role="group"
      aria-label="Steps"
      tabIndex={0}
      data-many={tracks.length > 2 || undefined}
      data-testid="step-tracks"
    >
      {tracks.map(({ label, note, forksAt }, track) => {
        const from = forksAt === undefined ? 2 : (steps[forksAt - first]?.start ?? 2);
        return (
          <div key={track} style={{ gridRow: track + 1 }}>
            <span>{label}</span>
            <hr style={{ gridColumnStart: from }} data-fork={forksAt !== undefined || undefined} />
            {now && now.start >= from && (
              <hr style={{ gridColumn: `${from} / ${now.start + 1}` }} data-past />
            )}
            {note !== undefined && <small>{note}</small>}
          </div>
        );
      })}
      {steps.flatMap(({ stops, start, span }, at) =>
        stops.map(({ track, text, title, mark, tone, sessionTo }) => {
          const index = first + at;
          const { style, ...handlers } = handlersOf?.(index) ?? {};
          return (
            <Fragment key={`${index} ${track}`}>
              <button
                type="button"
                {...handlers}
                style={{ ...style, gridArea: `${track + 1} / ${start} / auto / span ${span}` }}
                // The arrow keys walk the stops, and Space must still play after a click.
                tabIndex={-1}
                onMouseDown={(event) => event.preventDefault()}
                onClick={({ shiftKey }) => onSelect(index, shiftKey)}
                title={title}
                aria-label={text === undefined ? title : undefined}
                aria-current={index === current ? 'step' : undefined}
                data-step={index + 1}
                data-dot={text === undefined || undefined}
                data-ahead={(isOpenEnded && index > current) || undefined}
                data-tone={tone}
              >
                {mark !== undefined && <Mark kind={mark} size={text === undefined ? 10 : 14} />}
                {text}{' '}
              </button>
              {sessionTo !== undefined && (
                <button
                  type="button"
                  style={{ gridArea: `${track + 1} / ${start + span}` }}
                  tabIndex={-1}
                  onMouseDown={(event) => event.preventDefault()}
                  onClick={() => props.onSession?.(index)}
                  title={`The session goes to ${sessionTo}. Show it (Y)`}
                  data-session
                  data-ahead={(isOpenEnded && index > current) || undefined}
                >
                  <SessionMark /> to {sessionTo}
                </button>
              )}
            </Fragment>
          );
        }),
      )}
    </div>
  );
}
