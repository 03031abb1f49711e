/** The machines as lanes over time, with a mark for each thing that happened to one, and their callers. */
import type { Outage } from '@stormglass/contract';
import { costText, NO_COST } from '../dashboard/outages.ts';
import { type Period, ticksOf, type TimeAxis, xOf } from '../dashboard/time-axis.ts';
import { useBox } from '../../base/ui/use-box.ts';
import { type MachineEvent, machineEventText, type Lane, lanesText } from './machine-events.ts';
import { barsOf, costLabelsOf, labelsOf, marksOf, silenceLabelsOf } from './lane-layout.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import styles from './Nodes.module.css';

const LEFT = 60;
const RIGHT = 12;
const TOP = 24;
const LANE_HEIGHT = 52;
const LINE_Y = 28;
const BAR_STEP = 7;

const SHAPES: Readonly<Record<MachineEvent['change'], string>> = {
  'machine-joined': 'M-5-7L7 0L-5 7Z',
  'machine-left': 'M-5-5H5V5H-5Z',
  'machine-lost': 'M-6-6L6 6M6-6L-6 6',
  'storage-moved': 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  'controller-moved': 'M0-7L7 0L0 7L-7 0Z',
  compacted: 'M-3-8V8M3-8V8',
};
const BREAK = 'M-2-9L2-4.5L-2 0L2 4.5L-2 9';

interface LanesProps {
  readonly lanes: readonly Lane[];
  /** The outages in the period. */
  readonly outages: readonly Outage[];
  readonly period: Period;
  readonly nowMs: number;
}

export function Lanes({ lanes, outages, period, nowMs }: LanesProps) {
  const [{ width }, ref] = useBox();
  const axis = { ...period, left: LEFT, right: Math.max(LEFT, width - RIGHT) };
  const bars = barsOf(outages, axis, nowMs);
  const rows = Math.max(3, ...bars.map(({ row }) => row + 1));
  const callersY = TOP + lanes.length * LANE_HEIGHT;
  const callersHeight = outages.length === 0 ? 0 : LINE_Y + rows * BAR_STEP;
  const height = callersY + callersHeight;
  const costs = outages.map((outage) => `${outage.machine}: ${costText(outage) || NO_COST}.`);
  return (
    <div ref={ref}>
      <svg
        className={dashboard['chart']}
        width={width}
        height={height}
        role="img"
        aria-label={[lanesText(lanes), ...costs].join(' ')}
      >
        {ticksOf(axis).map(({ x, text }) => (
          <g key={text}>
            <path className={dashboard['grid']} d={`M${x} ${TOP - 4}V${height}`} />
            <text x={x} y={14} textAnchor="middle">
              {text}
            </text>
          </g>
        ))}
        {lanes.map((lane, index) => (
          <g key={lane.machine} transform={`translate(0 ${TOP + index * LANE_HEIGHT})`}>
            {index % 2 === 0 && (
              <rect className={styles['stripe']} width={width} height={LANE_HEIGHT} />
            )}
            <MachineLane lane={lane} axis={axis} nowMs={nowMs} />
          </g>
        ))}
        {outages.length > 0 && (
          <g transform={`translate(0 ${callersY})`} data-testid="callers">
            {lanes.length % 2 === 0 && (
              <rect className={styles['stripe']} width={width} height={callersHeight} />
            )}
            <text x={6} y={LINE_Y + 4} data-strong>
              Callers
            </text>
            {bars.map(({ left, right, row, isFailed }, at) => (
              <g key={at} transform={`translate(0 ${LINE_Y + row * BAR_STEP})`}>
                <path className={styles['call']} data-failed={isFailed} d={`M${left} 0H${right}`} />
                {isFailed && (
                  <path className={styles['failure']} d={`M${right - 3}-3l6 6m0-6l-6 6`} />
                )}
              </g>
            ))}
            <Labels labels={costLabelsOf(outages, axis)} y={16} />
          </g>
        )}
      </svg>
    </div>
  );
}

interface MachineLaneProps {
  readonly lane: Lane;
  readonly axis: TimeAxis;
  readonly nowMs: number;
}

function MachineLane({ lane, axis, nowMs }: MachineLaneProps) {
  const lineOf = ({ fromMs, toMs }: Period) => `M${xOf(axis, fromMs)} ${LINE_Y}H${xOf(axis, toMs)}`;
  return (
    <>
      <text x={6} y={LINE_Y + 4} data-strong>
        {lane.machine}
      </text>
      <path className={styles['away']} d={lineOf({ fromMs: axis.fromMs, toMs: nowMs })} />
      {lane.lives.map((life, at) => (
        <path key={at} className={styles['life']} d={lineOf(life)} />
      ))}
      {lane.silences.map((silence) => (
        <g key={silence.fromMs} className={styles['silence']}>
          <path d={lineOf(silence)} strokeDasharray="3 4" />
          <path d={BREAK} transform={`translate(${xOf(axis, silence.fromMs)} ${LINE_Y})`} />
        </g>
      ))}
      {marksOf(lane, axis).map(({ x, event }) => (
        <path
          key={event.id}
          className={styles['mark']}
          data-change={event.change}
          transform={`translate(${x} ${LINE_Y})`}
          d={SHAPES[event.change]}
        >
          <title>{machineEventText(event)}</title>
        </path>
      ))}
      <Labels labels={labelsOf(lane, axis)} y={15} />
      <Labels labels={silenceLabelsOf(lane, axis)} y={LINE_Y + 21} />
    </>
  );
}

interface LabelsProps {
  readonly labels: readonly { readonly x: number; readonly text: string }[];
  readonly y: number;
}

const Labels = ({ labels, y }: LabelsProps) =>
  labels.map(({ x, text }, at) => (
    <text key={at} x={x} y={y} data-strong>
      {text}
    </text>
  ));
