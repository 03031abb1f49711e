/**
 * The space-time diagram: a swimlane per machine, with a line at the current step. Draws only visible
 * steps.
 */
import { heldAt, type Moment } from '@stormglass/contract';
import { type MouseEvent, type ReactNode, useMemo, useState, useSyncExternalStore } from 'react';
import { labelOfVersion } from '../../../base/run/marks/access-versions.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import type { Landmarks, Moves } from '../moves.ts';
import { lettersOf, markOf, type Scene } from '../scene.ts';
import { useBox } from '../../../base/ui/use-box.ts';
import { Breaks, CallBars } from './Calls.tsx';
import { Proof, Shades } from './Comparison.tsx';
import { laneLayoutOf } from './lane-layout.ts';
import { type Drawing, MarkAt, Marks, Threads } from './Marks.tsx';
import type { OpenEnd } from './open-end.ts';
import { RequestMark, Requests } from './Requests.tsx';
import { Scans } from './Scans.tsx';
import { Ruler, RULER_HEIGHT } from './Ruler.tsx';
import { firstAround, GUTTER, viewportOf } from './viewport.ts';
import styles from './Lanes.module.css';

const PRESENTING_SCALE = 1.5;
/** The share of a projector's height that the lanes may take. They shrink so that none is cut off. */
const PRESENTING_SHARE = 0.42;
const ROOMY_FROM_HEIGHT = 800;

function onResize(notify: () => void): () => void {
  window.addEventListener('resize', notify);
  return () => window.removeEventListener('resize', notify);
}

interface LanesProps {
  readonly scene: Scene;
  readonly moves: Moves;
  readonly landmarks: Landmarks;
  readonly isPresenting: boolean;
  readonly openEnd?: OpenEnd;
  /** Draws on top of the lanes. */
  readonly children?: (drawing: Drawing) => ReactNode;
}

export function Lanes({ scene, moves, landmarks, isPresenting, openEnd, children }: LanesProps) {
  const { timeline, head, pair, followed } = scene;
  const windowHeight = useSyncExternalStore(onResize, () => innerHeight);
  const scaleMax = isPresenting ? PRESENTING_SCALE : 1;
  const isLow = windowHeight / scaleMax < ROOMY_FROM_HEIGHT;
  const machines = openEnd?.machines;
  const layout = useMemo(
    () => laneLayoutOf(timeline, isLow, machines),
    [timeline, isLow, machines],
  );
  const fitting = (PRESENTING_SHARE * windowHeight) / (layout.height + RULER_HEIGHT);
  const scale = Math.max(1, Math.min(scaleMax, fitting));
  const [box, ref] = useBox();
  const width = box.width / scale;
  const count = openEnd?.columns ?? timeline.steps.length;
  const [scroll, setScroll] = useState({ first: 0, step: -1, width });
  const view = viewportOf(width, count, scroll.first);
  // An open end is empty, so the view keeps as much of the past as it can.
  const from = openEnd === undefined ? view : { ...view, first: 0 };
  if (scroll.step !== head.step || scroll.width !== width)
    setScroll({ first: firstAround(from, head.step), step: head.step, width });
  const drawing = { scene, layout, view };
  const { height } = layout;
  const mark = markOf(head);

  const select = (event: MouseEvent) => {
    const { left, top } = event.currentTarget.getBoundingClientRect();
    const [x, y] = [(event.clientX - left) / scale, (event.clientY - top) / scale];
    if (x < GUTTER || (openEnd !== undefined && view.stepAt(x) >= timeline.steps.length)) return;
    const lead = moves.leadAt(view.stepAt(x));
    const distance = (moment: Moment) => Math.abs(layout.yOf(moment) - y);
    const nearest = (timeline.steps[lead.step] ?? [lead]).reduce(
      (best, one) => (distance(one) < distance(best) ? one : best),
      lead,
    );
    // Do not recentre, so that the clicked step stays under the pointer.
    setScroll({ ...scroll, step: nearest.step });
    moves.select(nearest, event.shiftKey);
  };

  return (
    <div
      ref={ref}
      className={styles['lanes']}
      data-region
      data-replicas={timeline.replicas.size > 0}
      onWheel={({ deltaX, deltaY, shiftKey }) => {
        const first = scroll.first + (deltaX || (shiftKey ? deltaY : 0)) / view.stepWidth;
        setScroll({ ...scroll, first: Math.max(0, Math.min(count - view.shown, first)) });
      }}
    >
      <Ruler
        scene={scene}
        moves={moves}
        landmarks={landmarks}
        view={view}
        scale={scale}
        openEnd={openEnd}
      />
      <svg
        role="img"
        aria-label={`The steps on the lanes of their workers and storage nodes${followed === undefined ? '' : `, following ${followed}`}. The events table has the same as text.`}
        width={box.width}
        height={height * scale}
        viewBox={`0 0 ${width} ${height}`}
        onClick={select}
        data-testid="step-lanes"
      >
        {layout.lanes.map(
          (lane) =>
            lane.places.length > 0 && (
              <rect
                key={lane.top}
                y={lane.top + 1}
                width={width}
                height={lane.height - 2}
                className={styles['ground']}
              />
            ),
        )}
        <svg x={GUTTER} width={Math.max(0, width - GUTTER)}>
          <g transform={`translate(${-GUTTER})`}>
            {pair !== undefined && <Shades {...drawing} pair={pair} />}
            <Threads {...drawing} />
            <Requests {...drawing} />
            <Scans {...drawing} />
            <CallBars {...drawing} />
            <Marks {...drawing} />
            <g className={styles['gliding']} style={{ translate: `${view.xOf(head.step)}px` }}>
              {pair === undefined && (
                <rect
                  x={Math.min(14, view.stepWidth / 2)}
                  width={2 * width}
                  height={height}
                  className={styles['cover']}
                />
              )}
              <path d={`M0 0V${height}`} className={styles['line']} />
              {pair === undefined && (
                <circle
                  cy={layout.yOf(head)}
                  r={mark === undefined ? 5 : 14}
                  className={styles['disc']}
                />
              )}
              {pair === undefined && mark !== undefined && (
                <MarkAt kind={mark} x={0} y={layout.yOf(head)} size={16} />
              )}
            </g>
            <RequestMark {...drawing} moment={head} isHead />
            <Breaks {...drawing} />
            {children?.(drawing)}
            {pair !== undefined && <Proof {...drawing} pair={pair} />}
            {lettersOf(scene).map(([letter, moment]) => (
              <g
                key={letter}
                className={styles['letter']}
                transform={`translate(${view.xOf(moment.step)} ${layout.laneOf(moment).y})`}
              >
                <circle r={12} />
                <text y={5}>{letter}</text>
              </g>
            ))}
          </g>
        </svg>
        <Labels {...drawing} />
      </svg>
    </div>
  );
}

/** The characters of a lane's name, value and version together. The panel has what does not fit. */
const LABEL_LENGTH_MAX = 21;

function Labels({ scene: { timeline, followed = '', head }, layout }: Drawing) {
  const held = heldAt(timeline, followed, head.step);
  return layout.lanes.map(({ kind, label, places, y }) => {
    const [holding] = places.flatMap((place) => held.get(place) ?? []);
    const rank = kind === 'storage' ? (timeline.replicas.get(followed)?.indexOf(label) ?? -1) : -1;
    const role = rank < 0 ? '' : rank === 0 ? 'owner' : 'replica';
    const room = LABEL_LENGTH_MAX - `${label} ${role} `.length;
    const fitting = (text: string | undefined, used = 0) =>
      text !== undefined && used + text.length <= room ? text : undefined;
    const value = fitting(holding?.preview && shortValue(holding.preview));
    const version = fitting(holding && labelOfVersion(holding.version), value?.length);
    const standing = holding && (holding.standing === 'newest' ? 'newest' : 'behind');
    return (
      <g key={y} data-testid={rank < 0 ? undefined : 'replica-lane'}>
        <text x={14} y={y + 4}>
          <tspan className={styles[kind === 'calls' || kind === 'storage' ? 'machine' : 'quiet']}>
            {label}
          </tspan>{' '}
          {role !== '' && <tspan className={styles['quiet']}>{role} </tspan>}
        </text>
        <text x={GUTTER - 4} y={y + 4} className={styles['held']}>
          <tspan className={styles['value']}>{value}</tspan>
          {value === undefined ? (version ?? standing) : version && ` ${version}`}
        </text>
      </g>
    );
  });
}
