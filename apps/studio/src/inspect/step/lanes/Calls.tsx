/** Draws calls as bars on their workers' lanes, and marks attempt starts, crashes and the end of the run. */
import type { Call, Moment } from '@stormglass/contract';
import { Skull } from 'lucide-react';
import { isCrash } from '../scene.ts';
import type { Drawing } from './Marks.tsx';
import { GUTTER } from './viewport.ts';
import { durationText } from '../../../base/text/format-amount.ts';
import { useDrawnText } from '../../../base/blocks/drawn-names.ts';
import styles from './Lanes.module.css';

const CHARACTER_WIDTH = 7.5;
/** The width of the smaller type that a short call is labelled in. */
const TIGHT_SCALE = 0.8;
const LABELLED_HEIGHT_MIN = 13;
const TWO_LINES_HEIGHT_MIN = 17;
const TIGHT_LINE_HEIGHT = 9;
/** The steps over which the label of a run's start reaches. */
const LABEL_STEPS = 4;
/** Less of a name tells nothing, so it is left out. */
const CHARACTERS_LEFT_MIN = 10;
/** A word up to this much longer than its bar is narrowed, which reads better than a break within it. */
const SQUEEZE_MAX = 1.4;

function cutTo(text: string, length: number): string {
  if (text.length <= length) return text;
  return length <= CHARACTERS_LEFT_MIN ? '' : `${text.slice(0, length - 1)}…`;
}

export const cutToFit = (text: string, width: number): string =>
  cutTo(text, Math.floor(width / CHARACTER_WIDTH));

interface CallNameProps {
  readonly name: string;
  readonly x: number;
  /** The middle of the bar. */
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A name that is too long for its bar first gets smaller type, then a second line. */
function CallName({ name, x, y, width, height }: CallNameProps) {
  const perLine = Math.floor(width / (TIGHT_SCALE * CHARACTER_WIDTH));
  const shown = cutTo(name, height < TWO_LINES_HEIGHT_MIN ? perLine : 2 * perLine);
  const isTight = cutToFit(name, width) !== name;
  if (shown.length <= perLine)
    return (
      <text x={x} y={y + 4} data-tight={isTight || undefined}>
        {shown}
      </text>
    );
  const wordStarts = [...shown.matchAll(/(?<=[a-z])[A-Z]|(?<=[-_.])./gu)].map(({ index }) => index);
  const wordStart = wordStarts.findLast((at) => at <= perLine && shown.length - at <= perLine);
  if (
    wordStart === undefined &&
    shown.length * TIGHT_SCALE * CHARACTER_WIDTH <= width * SQUEEZE_MAX
  )
    return (
      <text x={x} y={y + 4} data-tight textLength={width - 2} lengthAdjust="spacingAndGlyphs">
        {shown}
      </text>
    );
  const split = wordStart ?? Math.ceil(shown.length / 2);
  return (
    <text x={x} y={y - 1} data-tight>
      {shown.slice(0, split)}
      {wordStart === undefined && split < perLine && '-'}
      <tspan x={x} dy={TIGHT_LINE_HEIGHT}>
        {shown.slice(split)}
      </tspan>
    </text>
  );
}

/** The items or rounds of a node share one bar on each worker, which counts them. */
function labelOf({ node, moments }: Call): string {
  const paths = moments.flatMap(({ record }) =>
    record.kind === 'function.started' && /^[^/[]+\[\d+\]$/u.test(record.node ?? '')
      ? [record.node]
      : [],
  );
  return paths.length === 0 ? node : `${node} ×${new Set(paths).size}`;
}

export function CallBars({ scene: { timeline }, layout, view }: Drawing) {
  const drawn = useDrawnText();
  const newest = Math.max(
    ...timeline.breaks.map(({ record }) => ('attempt' in record ? record.attempt : 0)),
  );
  return layout.bars
    .filter(({ from, to }) => view.shows(from, to))
    .map((bar) => {
      const {
        call: { attempt, worker, end, moments },
        y,
        height,
      } = bar;
      const node = drawn(labelOf(bar.call));
      const isSkipped = end?.record.kind === 'function.skipped';
      const { left, right } = view.edgesOf(bar);
      const textX = Math.max(left, GUTTER) + (right - left > 60 ? 6 : 2);
      const isLost = (moments[0].isOwn && attempt < newest) || (end !== undefined && isCrash(end));
      return (
        <g
          key={`${attempt} ${worker} ${node}`}
          className={styles['call']}
          data-lost={isLost || undefined}
          data-skipped={isSkipped || undefined}
          data-failed={
            (end?.record.kind === 'function.finished' && end.record.status === 'failed') ||
            undefined
          }
        >
          <title>{isSkipped ? `${node} is skipped` : node}</title>
          <rect
            x={left}
            y={y - height / 2}
            width={Math.max(2, right - left)}
            height={height}
            rx={5}
          />
          {height >= LABELLED_HEIGHT_MIN && !isSkipped && (
            <CallName name={node} x={textX} y={y} width={right - textX} height={height} />
          )}
          {isLost && <path d={`M${left} ${y}H${right}`} />}
        </g>
      );
    });
}

export function Breaks(drawing: Drawing) {
  const { scene, view } = drawing;
  return scene.timeline.breaks
    .filter(({ step }) => view.shows(step))
    .map((moment) => (
      <g
        key={moment.index}
        transform={`translate(${view.xOf(moment.step)})`}
        opacity={scene.pair === undefined && moment.step > scene.head.step ? 0.38 : 1}
      >
        <Break {...drawing} moment={moment} />
      </g>
    ));
}

/** The room that the labels of a run's start and end need between them. */
const BOTH_LABELS_WIDTH = 200;

function Break({ moment, layout, scene, view }: Drawing & { readonly moment: Moment }) {
  const { record } = moment;
  const { y, top, height, label } = layout.laneOf(moment);
  if (record.kind === 'invocation.started') {
    const end = scene.timeline.breaks.find(
      (candidate) => candidate.record.kind === 'invocation.finished',
    );
    const isNearEnd =
      record.attempt === 1 &&
      end !== undefined &&
      (end.step - moment.step) * view.stepWidth < BOTH_LABELS_WIDTH;
    // The Lab's choices would cover the label at the start, and its marks on a lane shared with other runs.
    const hasRoom =
      scene.numberOf === undefined ||
      (label === 'client' && scene.timeline.steps.length > moment.step + LABEL_STEPS);
    return (
      <>
        {record.attempt > 1 && (
          <path d={`M-11 0V${layout.height}m3 0V0`} className={styles['wire']} />
        )}
        <circle cy={y} r={5} className={styles['client']} data-filled />
        {hasRoom && !isNearEnd && (record.segment === undefined || record.attempt > 1) && (
          <text x={14} y={y + 4} className={styles['quiet']}>
            {record.attempt > 1 ? `attempt ${record.attempt}` : 'starts the run'}
          </text>
        )}
      </>
    );
  }
  if (record.kind === 'invocation.resumed')
    return <circle cy={y} r={5} className={styles['client']} data-filled />;
  if (record.kind === 'invocation.suspended') {
    const wait = scene.timeline.waits.find(({ from }) => from === record.at);
    const x = view.stepWidth / 2;
    return (
      <g data-testid="folded-wait">
        <path
          d={`M${x - 2} ${y + 9}V${layout.height}m4 0V${y + 9}`}
          className={styles['wire']}
          strokeDasharray="4 3"
        />
        <circle cy={y} r={5} className={styles['client']} />
        <text x={-12} y={y + 4} textAnchor="end" className={styles['quiet']}>
          {wait === undefined ? 'suspended' : `waits ${durationText(wait.to - wait.from)}`}
        </text>
      </g>
    );
  }
  if (record.kind === 'invocation.finished') {
    return (
      <>
        <circle cy={y} r={5} className={styles['client']} />
        <text x={-14} y={y + 4} textAnchor="end" className={styles['quiet']}>
          {record.status === 'succeeded' ? 'has the answer' : record.status}
        </text>
      </>
    );
  }
  return (
    <g className={styles['crash']}>
      <path d={`M12 ${top}${`l5 ${height / 8}l-5 ${height / 8}`.repeat(4)}`} />
      <circle cy={y} r={11} />
      <Skull x={-9} y={y - 9} size={18} />
    </g>
  );
}
