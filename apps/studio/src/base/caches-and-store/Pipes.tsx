/** The lines between the parts of the picture. Each end is the element with that `data-anchor`. */
import { useLayoutEffect, useRef, useState } from 'react';
import { MarkPath } from '../ui/Mark.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';
import styles from './Floors.module.css';

export interface Pipe {
  readonly from: string;
  readonly to: string;
  /** `now`: the step has gone this way. `ahead`: a next step would. */
  readonly kind?: 'now' | 'ahead' | 'lost' | undefined;
  /** Stands on its middle. */
  readonly mark?: MarkKind | undefined;
}

export interface Edges {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** In the picture's own pixels, which a zoom does not change. */
export function edgesOf(picture: HTMLElement, anchor: string): Edges | undefined {
  const element = picture.querySelector(`[data-anchor~="${CSS.escape(anchor)}"]`);
  const box = element?.getBoundingClientRect();
  if (box === undefined || box.width === 0) return undefined;
  const frame = picture.getBoundingClientRect();
  const scale = picture.offsetWidth / frame.width;
  const [x, y] = [
    (at: number) => (at - frame.left) * scale,
    (at: number) => (at - frame.top) * scale,
  ];
  return { left: x(box.left), right: x(box.right), top: y(box.top), bottom: y(box.bottom) };
}

const CORNER = 22;

/** Straight where the two face each other, and else a curve between their nearest parts. */
function wayBetween(first: Edges, second: Edges) {
  const [high, low] = first.top <= second.top ? [first, second] : [second, first];
  const [from, to] = [Math.max(first.left, second.left), Math.min(first.right, second.right)];
  if (low.top < high.bottom) {
    const y = (low.top + Math.min(high.bottom, low.bottom)) / 2;
    return { path: `M${from} ${y}H${to}`, x: (from + to) / 2, y };
  }
  const middle = (high.left + high.right) / 2;
  const x = middle > from + CORNER && middle < to - CORNER ? middle : (from + to) / 2;
  const y = (high.bottom + low.top) / 2;
  const within = ({ left, right }: Edges) =>
    to - from > CORNER ? x : Math.max(left + 2 * CORNER, Math.min(right - 2 * CORNER, x));
  const [a, b] = [within(high), within(low)];
  return { path: `M${a} ${high.bottom}C${a} ${y} ${b} ${y} ${b} ${low.top}`, x: (a + b) / 2, y };
}

type Drawn = Pipe & ReturnType<typeof wayBetween>;

export function Pipes({ pipes }: { readonly pipes: readonly Pipe[] }) {
  const svg = useRef<SVGSVGElement>(null);
  const [drawn, setDrawn] = useState<readonly Drawn[]>([]);
  useLayoutEffect(() => {
    const picture = svg.current?.parentElement;
    if (!picture) return undefined;
    const measure = () => {
      const next = pipes.flatMap((pipe) => {
        const [from, to] = [edgesOf(picture, pipe.from), edgesOf(picture, pipe.to)];
        return from && to ? { ...pipe, ...wayBetween(from, to) } : [];
      });
      setDrawn((now) => (JSON.stringify(now) === JSON.stringify(next) ? now : next));
    };
    const observer = new ResizeObserver(measure);
    for (const part of [picture, ...picture.querySelectorAll('[data-anchor]')])
      observer.observe(part);
    measure();
    return () => observer.disconnect();
  }, [pipes]);
  return (
    <svg ref={svg} className={styles['pipes']} aria-hidden>
      {drawn.map(({ path, x, y, kind, mark }, at) => (
        <g key={at} data-kind={kind}>
          <path d={path} />
          {mark !== undefined && (
            <g transform={`translate(${x - 7} ${y - 7}) scale(1.17)`}>
              <circle cx={6} cy={6} r={10.5} />
              <MarkPath kind={mark} />
            </g>
          )}
        </g>
      ))}
    </svg>
  );
}
