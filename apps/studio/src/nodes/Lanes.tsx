/** The machines as lanes over time, with a mark for each thing that happened to one. */
import { type Period, ticksOf, xOf } from '../dashboard/time-axis.ts';
import { useBox } from '../ui/use-box.ts';
import { type Happening, happeningText, labelsOf, type Lane, lanesText } from './happenings.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import styles from './Nodes.module.css';

const LEFT = 44;
const RIGHT = 12;
const TOP = 24;
const LANE_HEIGHT = 48;
const LINE_Y = 32;

const SHAPES: Readonly<Record<Happening['change'], string>> = {
  'machine-joined': 'M-5-7L7 0L-5 7Z',
  'machine-left': 'M-5-5H5V5H-5Z',
  'machine-lost': 'M-6-6L6 6M6-6L-6 6',
  'storage-moved': 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  'controller-moved': 'M0-10L10 0L0 10L-10 0Z',
  compacted: 'M-3-8V8M3-8V8',
};

export function Lanes({
  lanes,
  period,
}: {
  readonly lanes: readonly Lane[];
  readonly period: Period;
}) {
  const [{ width }, ref] = useBox();
  const axis = { ...period, left: LEFT, right: Math.max(LEFT, width - RIGHT) };
  const height = TOP + lanes.length * LANE_HEIGHT;
  return (
    <div ref={ref}>
      <svg
        className={dashboard['chart']}
        width={width}
        height={height}
        role="img"
        aria-label={lanesText(lanes)}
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
            <text x={6} y={LINE_Y + 4} data-strong>
              {lane.machine}
            </text>
            <path className={styles['away']} d={`M${axis.left} ${LINE_Y}H${axis.right}`} />
            {lane.lives.map(({ fromMs, toMs }, life) => (
              <path
                key={life}
                className={styles['life']}
                d={`M${xOf(axis, fromMs)} ${LINE_Y}H${xOf(axis, toMs)}`}
              />
            ))}
            {lane.happenings.map((happening) => (
              <path
                key={happening.id}
                className={styles['mark']}
                data-change={happening.change}
                transform={`translate(${xOf(axis, happening.atMs)} ${LINE_Y})`}
                d={SHAPES[happening.change]}
              >
                <title>{happeningText(happening)}</title>
              </path>
            ))}
            {labelsOf(lane, axis).map(({ x, text }, label) => (
              <text key={label} x={x} y={16} data-strong>
                {text}
              </text>
            ))}
          </g>
        ))}
      </svg>
    </div>
  );
}
