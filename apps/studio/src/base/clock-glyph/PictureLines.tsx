/** The lines of a picture of versions. They are drawn after layout, between the cells that they name. */
import { useLayoutEffect, useRef, useState } from 'react';
import styles from './VersionPicture.module.css';

/** The `data-cell` of each element that it touches. */
type Line = readonly string[];

/** A box along the direction of time, and its middle across it. */
interface Span {
  readonly start: number;
  readonly end: number;
  readonly middle: number;
}

const HEAD = 8;

function pathsOf(picture: Element, lines: readonly Line[], isVertical: boolean) {
  const frame = picture.getBoundingClientRect();
  // A slide may be scaled.
  const scale = frame.width / picture.clientWidth || 1;
  const spans = new Map<string | undefined, Span>();
  for (const cell of picture.querySelectorAll<HTMLElement>('[data-cell]')) {
    const { left, right, top, bottom } = cell.getBoundingClientRect();
    const xs = [left, right].map((x) => (x - frame.left) / scale);
    const ys = [top, bottom].map((y) => (y - frame.top) / scale);
    const [start = 0, end = 0, near = 0, far = 0] = isVertical ? [...ys, ...xs] : [...xs, ...ys];
    spans.set(cell.dataset['cell'], { start, end, middle: (near + far) / 2 });
  }
  const at = (along: number, across: number) =>
    (isVertical ? [across, along] : [along, across]).map(Math.round).join();
  const headAt = (tip: number, middle: number, length: number) =>
    `M${at(tip, middle)}L${at(tip - length, middle - 5)}L${at(tip - length, middle + 5)}Z`;
  return lines.flatMap((cells) => {
    const [from, ...rest] = cells.flatMap((cell) => spans.get(cell) ?? []);
    const to = rest.at(-1);
    if (from === undefined || to === undefined) return [];
    let path = `M${at(from.end, from.middle)}`;
    let last = from;
    for (const next of rest) {
      const start = next.start - (next === to ? HEAD : 0);
      const half = (last.end + start) / 2;
      path += `C${at(half, last.middle)} ${at(half, next.middle)} ${at(start, next.middle)}`;
      if (next !== to) path += `L${at(next.end, next.middle)}`;
      last = next;
    }
    return { path, head: headAt(to.start, to.middle, HEAD) };
  });
}

interface PictureLinesProps {
  readonly lines: readonly Line[];
  readonly isVertical: boolean;
}

export function PictureLines({ lines, isVertical }: PictureLinesProps) {
  const drawing = useRef<SVGSVGElement>(null);
  const [paths, setPaths] = useState<ReturnType<typeof pathsOf>>([]);
  useLayoutEffect(() => {
    const picture = drawing.current?.parentElement;
    if (picture === undefined || picture === null) return undefined;
    const draw = () => setPaths(pathsOf(picture, lines, isVertical));
    draw();
    const observer = new ResizeObserver(draw);
    observer.observe(picture);
    return () => observer.disconnect();
  }, [lines, isVertical]);
  return (
    <svg ref={drawing} className={styles['lines']} aria-hidden>
      {paths.map(({ path, head }, at) => (
        <g key={at}>
          <path d={path} fill="none" />
          <path d={head} stroke="none" />
        </g>
      ))}
    </svg>
  );
}
