/** Draws each `fetch` as a line from its call to the lane *outside*, where its status stands. */
import type { Moment } from '@stormglass/contract';
import { fetchText } from '../../../base/text/fetch-text.ts';
import type { Drawing } from './Marks.tsx';
import styles from './Lanes.module.css';

const BADGE = { width: 32, height: 17 };
/** Where steps stand closer than a badge is wide, a request is a dot. */
const DOT = { width: 9, height: 9 };

export function Requests(drawing: Drawing) {
  const { scene, layout, view } = drawing;
  if (layout.services === undefined) return null;
  return scene.timeline.steps
    .slice(Math.max(0, view.first - 1), view.first + view.shown + 1)
    .map(([moment]) => <RequestMark key={moment.index} {...drawing} moment={moment} />);
}

interface RequestMarkProps extends Drawing {
  readonly moment: Moment;
  /** It is drawn over the line of the current step, always with its status. */
  readonly isHead?: boolean;
}

export function RequestMark({ layout, view, moment, isHead = false }: RequestMarkProps) {
  const { record } = moment;
  const lane = layout.services;
  if (lane === undefined || record.kind !== 'fetch.finished') return null;
  const hasRoom = isHead || view.stepWidth > BADGE.width;
  const { width, height } = hasRoom ? BADGE : DOT;
  const bar = layout.barOf(moment);
  const from = bar === undefined ? layout.yOf(moment) : bar.y - bar.height / 2;
  return (
    <g
      transform={`translate(${view.xOf(moment.step)} ${lane.y})`}
      className={styles['request']}
      data-failed={(record.status ?? Infinity) >= 400 || undefined}
      data-replayed={record.replayed || undefined}
    >
      <title>{fetchText(record)}</title>
      {!isHead && <path d={`M0 ${height / 2}V${from - lane.y}`} />}
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      {hasRoom && <text y={4}>{record.status ?? '✕'}</text>}
    </g>
  );
}
