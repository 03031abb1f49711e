/** The whole run as a slider, with its conflicts and crashes. */
import { type Timeline, waitedUsAt } from '@stormglass/contract';
import { type KeyboardEvent, type PointerEvent, useMemo } from 'react';
import { sentenceText } from '../../../base/text/event-sentence.ts';
import type { Landmarks, Moves } from '../moves.ts';
import type { Scene } from '../scene.ts';
import { stepSentence } from '../step-sentence.ts';
import { cutToFit } from './Calls.tsx';
import type { OpenEnd } from './open-end.ts';
import { GUTTER, type Viewport } from './viewport.ts';
import styles from './Lanes.module.css';

export const RULER_HEIGHT = 40;
const Y = 25;
const TIME_JUMP_US = 3_000;
const DIGIT_WIDTH = 7;

/**
 * Time labels without the run's waits, placed after jumps in time where there is room. Simulated time
 * `isEven`: it has no jumps.
 */
function timesOf({ steps, waits }: Timeline, left: number, pitch: number, isEven: boolean) {
  const times: { x: number; text: string; atUs: number }[] = [];
  const folded = steps.map(([{ atUs, record }]) => atUs - waitedUsAt(waits, record.at));
  for (const [index, atUs] of folded.entries()) {
    const x = left + (index + 0.5) * pitch;
    const text = String(Math.round(atUs / 1_000)).replace('-', '−');
    const last = times.at(-1);
    const isDense = isEven || pitch < DIGIT_WIDTH;
    const sinceUs = atUs - ((isDense ? last?.atUs : folded[index - 1]) ?? 0);
    if (
      last === undefined ||
      (sinceUs > TIME_JUMP_US && x - last.x > (text.length + (isDense ? 8 : 1)) * DIGIT_WIDTH)
    )
      times.push({ x, text, atUs });
  }
  return times;
}

interface RulerProps {
  readonly scene: Scene;
  readonly moves: Moves;
  readonly landmarks: Landmarks;
  readonly view: Viewport;
  readonly scale: number;
  readonly openEnd: OpenEnd | undefined;
}

export function Ruler({
  scene: { timeline, head, followed },
  moves,
  landmarks,
  view,
  scale,
  openEnd,
}: RulerProps) {
  const { steps } = timeline;
  const { left, right, width } = view;
  const columns = openEnd?.columns ?? steps.length;
  const pitch = (right - left) / columns;
  const end = openEnd === undefined ? right : left + (openEnd.decidedColumns - 0.5) * pitch;
  const x = left + (head.step + 0.5) * pitch;
  const {
    min,
    now: number,
    max,
    sentence,
  } = openEnd?.slider ?? {
    min: 1,
    now: head.step + 1,
    max: steps.length,
    sentence: stepSentence(timeline, head, followed),
  };
  const radius = Math.max(11, (String(number).length * DIGIT_WIDTH) / 2 + 5);
  const isEven = openEnd !== undefined;
  const times = useMemo(
    () => timesOf(timeline, left, pitch, isEven),
    [timeline, left, pitch, isEven],
  );
  const ticks = useMemo(() => {
    const pathOf = (kind: keyof Landmarks, shape: string) =>
      [
        ...new Set(
          landmarks[kind].map(
            ({ step }) => `M${Math.round(left + (step + 0.5) * pitch)} ${Y}${shape}`,
          ),
        ),
      ].join('');
    return pathOf('conflict', 'm0 -5v10') + pathOf('crash', 'm-4 -5l8 10m0 -10l-8 10');
  }, [landmarks, left, pitch]);
  const stepAt = ({ clientX, currentTarget }: PointerEvent) =>
    Math.floor(((clientX - currentTarget.getBoundingClientRect().left) / scale - left) / pitch);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    moves.by(event.key === 'ArrowUp' ? 1 : -1);
  };
  return (
    <div
      className={styles['ruler']}
      role="slider"
      tabIndex={0}
      aria-label="Step"
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={number}
      aria-valuetext={`step ${number} of ${max}, ${sentenceText(sentence)}`}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        if (!event.shiftKey) event.currentTarget.setPointerCapture(event.pointerId);
        moves.select(moves.leadAt(stepAt(event)), event.shiftKey);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) moves.toStep(stepAt(event));
      }}
    >
      <svg
        aria-hidden
        width={width * scale}
        height={RULER_HEIGHT * scale}
        viewBox={`0 0 ${width} ${RULER_HEIGHT}`}
      >
        <text x={GUTTER - 4} y={13} textAnchor="end" className={styles['quiet']}>
          ms
        </text>
        <text x={GUTTER - 4} y={Y + 4} className={styles['held']}>
          <title>{followed}</title>
          {cutToFit(followed ?? '', GUTTER)}
        </text>
        {times.map(
          (time) =>
            Math.abs(time.x - x) > radius + 4 && (
              <text key={time.x} x={time.x} y={13} textAnchor="middle" className={styles['quiet']}>
                {time.text}
              </text>
            ),
        )}
        {view.shown < columns && (
          <rect
            x={left + view.first * pitch}
            y={Y - 7}
            width={view.shown * pitch}
            height={14}
            rx={4}
            className={styles['window']}
          />
        )}
        {end < right && <path d={`M${right} ${Y}H${end}`} className={styles['track']} data-open />}
        <path d={`M${left} ${Y}H${end}`} className={styles['track']} />
        <path d={`M${left} ${Y}H${x}`} className={styles['track']} data-past />
        <path d={ticks} className={styles['ticks']} />
        {view.shown < columns && view.shows(head.step) && (
          <path
            d={`M${x} ${Y}V${RULER_HEIGHT - 1}H${view.xOf(head.step)}v1`}
            className={styles['line']}
          />
        )}
        <g
          className={view.shown < columns ? undefined : styles['gliding']}
          style={{ translate: `${x}px` }}
        >
          <path d={`M0 ${Y}V${RULER_HEIGHT}`} className={styles['line']} />
          <g
            className={styles['handle']}
            transform={`translate(${Math.min(0, view.width - x - radius)})`}
          >
            <rect x={-radius} y={Y - 11} width={2 * radius} height={22} rx={11} />
            <text y={Y + 4}>{number}</text>
          </g>
        </g>
      </svg>
    </div>
  );
}
