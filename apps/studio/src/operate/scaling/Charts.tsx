/** Latency, calls, load and machines on one axis of time, with a mark at each decision and outage. */
import type { Outage } from '@stormglass/contract';
import { type Period, ticksOf, type TimeAxis, xOf } from '../dashboard/time-axis.ts';
import { useBox } from '../../base/ui/use-box.ts';
import {
  heightOf,
  marksOf,
  outageLabelsOf,
  pathOf,
  type Plot,
  plotText,
  type Series,
  withFirstInterval,
} from './plots.ts';
import { type DecisionRow, figureText, missedText } from './scaling-view.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import styles from './Scaling.module.css';

const LEFT = 52;
const RIGHT = 20;
const PADDING = 8;
const ROW_HEIGHT = 20;

interface ChartsProps {
  readonly plots: readonly Plot[];
  readonly decisions: readonly DecisionRow[];
  readonly outages: readonly (Period & { readonly outage: Outage })[];
  readonly period: Period;
}

export function Charts({ plots, decisions, outages, period }: ChartsProps) {
  const [{ width }, ref] = useBox();
  const axis = { ...period, left: LEFT, right: Math.max(LEFT, width - RIGHT) };
  const row = { className: dashboard['chart'], width, height: ROW_HEIGHT, 'aria-hidden': true };
  return (
    <div ref={ref}>
      {decisions.length > 0 && (
        <svg {...row}>
          {marksOf(decisions, axis).map(({ x, text }) => {
            const half = 6 + 3.5 * text.length;
            return (
              <g key={text} className={styles['mark']}>
                <rect x={x - half} width={2 * half} height={ROW_HEIGHT} rx={ROW_HEIGHT / 2} />
                <text x={x} y={14} textAnchor="middle">
                  {text}
                </text>
              </g>
            );
          })}
        </svg>
      )}
      {outages.length > 0 && (
        <svg {...row}>
          {outageLabelsOf(outages, axis).map(({ x, text }) => (
            <text key={x} x={x} y={16} data-strong>
              {text}
            </text>
          ))}
        </svg>
      )}
      {plots.map((plot) => (
        <Chart key={plot.title} {...{ plot, axis, width, decisions, outages }} />
      ))}
      <svg {...row}>
        {ticksOf(axis).map(({ x, text }) => (
          <text key={x} x={x} y={14} textAnchor="middle">
            {text}
          </text>
        ))}
      </svg>
    </div>
  );
}

interface ChartProps extends Pick<ChartsProps, 'decisions' | 'outages'> {
  readonly plot: Plot;
  readonly axis: TimeAxis;
  readonly width: number;
}

function Chart({ plot, axis, width, decisions, outages }: ChartProps) {
  const { title, unit, series, ticks, missed = [] } = plot;
  const height = plot.isLogarithmic === true ? 132 : 88;
  const bottom = height - PADDING;
  const yOf = (value: number) => bottom - (bottom - PADDING) * heightOf(plot, value);
  const floorOf = ({ look, points }: Series) =>
    look === 'area' ? `V${bottom}H${xOf(axis, points[0]?.[0] ?? 0)}Z` : '';
  return (
    <figure>
      <figcaption className={styles['caption']}>
        <b>{title}</b>
        {missed.length > 0 && (
          <span>
            <span className={styles['swatch']} data-part="missed" /> {missedText(missed)}
          </span>
        )}
        {series.map(({ name, look, points }) => {
          const last = points.at(-1)?.[1];
          return (
            <span key={name}>
              <svg width={20} height={8} aria-hidden>
                <path
                  className={styles['series']}
                  data-look={look}
                  d={look === 'area' ? 'M2 0H18V8H2Z' : 'M2 4H18'}
                />
              </svg>{' '}
              {name} {last !== undefined && `${figureText(last)}${unit}`}
            </span>
          );
        })}
      </figcaption>
      <svg
        className={dashboard['chart']}
        width={width}
        height={height}
        role="img"
        aria-label={plotText(plot)}
      >
        {missed.map(({ fromMs, toMs }) => (
          <rect
            key={toMs}
            className={styles['missed']}
            x={xOf(axis, fromMs)}
            y={PADDING}
            width={xOf(axis, toMs) - xOf(axis, fromMs)}
            height={bottom - PADDING}
          />
        ))}
        {outages.map(({ fromMs, toMs }) => (
          <rect
            key={fromMs}
            className={styles['outage']}
            x={xOf(axis, fromMs)}
            y={PADDING}
            width={Math.max(2, xOf(axis, toMs) - xOf(axis, fromMs))}
            height={bottom - PADDING}
          />
        ))}
        {ticks.map((tick) => (
          <g key={tick}>
            <path className={dashboard['grid']} d={`M${axis.left} ${yOf(tick)}H${axis.right}`} />
            <text x={axis.left - 6} y={yOf(tick) + 4} textAnchor="end">
              {figureText(tick)}
            </text>
          </g>
        ))}
        {series.map(withFirstInterval).map((line) => (
          <path
            key={line.name}
            className={styles['series']}
            data-look={line.look}
            d={pathOf(line, axis, yOf) + floorOf(line)}
          />
        ))}
        {decisions.map(({ number, atMs }) => (
          <path key={number} className={styles['decision']} d={`M${xOf(axis, atMs)} 0V${height}`} />
        ))}
      </svg>
    </figure>
  );
}
