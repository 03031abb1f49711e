/** An arrow inside an SVG, in the current colour. */
export type Point = readonly [x: number, y: number];

export function Arrow({ points }: { readonly points: readonly Point[] }) {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const degrees = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g fill="none" stroke="currentColor" strokeLinecap="round" strokeLinejoin="round">
      <polyline points={points.join(' ')} />
      <path d="M-9 -7L0 0L-9 7" transform={`translate(${x} ${y}) rotate(${degrees})`} />
    </g>
  );
}
