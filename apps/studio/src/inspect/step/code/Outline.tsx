/** A DAG the size of a stamp, which tells where in it a node stands. */
import { type DagEdge, type DagNode, topNodeOf } from '@stormglass/core';
import styles from './Outline.module.css';

const [WIDTH, HEIGHT] = [112, 32];
/** More layers, or more nodes in one, cannot be told apart. */
const [LAYERS_MAX, ROWS_MAX] = [8, 4];

interface OutlineProps {
  readonly dag: { readonly nodes: readonly DagNode[]; readonly edges: readonly DagEdge[] };
  readonly node: string;
}

export function Outline({ dag: { nodes, edges }, node }: OutlineProps) {
  if (nodes.length < 2 || nodes.length > LAYERS_MAX * ROWS_MAX) return null;
  const depths = new Map(nodes.map(({ id }) => [id, 0]));
  for (let pass = 0; pass < LAYERS_MAX; pass += 1)
    for (const { from, to } of edges)
      depths.set(to, Math.max(depths.get(to) ?? 0, (depths.get(from) ?? 0) + 1));
  const layers = Map.groupBy(nodes, ({ id }) => depths.get(id) ?? 0);
  const rows = Math.max(...[...layers.values()].map(({ length }) => length));
  if (layers.size > LAYERS_MAX || rows > ROWS_MAX) return null;
  const [width, height] = [Math.min(17, 64 / layers.size), rows > 3 ? 5 : 8];
  const placeOf = (id: string) => {
    const depth = depths.get(id) ?? 0;
    const layer = layers.get(depth) ?? [];
    const row = layer.findIndex((one) => one.id === id) - (layer.length - 1) / 2;
    const x = 1 + (depth * (WIDTH - width - 2)) / Math.max(1, layers.size - 1);
    return { x, y: HEIGHT / 2 + row * (height + 3) };
  };
  return (
    <svg className={styles['outline']} width={WIDTH} height={HEIGHT} aria-hidden>
      {edges.map(({ from, to }, at) => {
        const [a, b] = [placeOf(from), placeOf(to)];
        const middle = (a.x + width + b.x) / 2;
        return (
          <path
            key={at}
            d={`M${a.x + width} ${a.y}C${middle} ${a.y} ${middle} ${b.y} ${b.x} ${b.y}`}
          />
        );
      })}
      {nodes.map(({ id }) => {
        const { x, y } = placeOf(id);
        return (
          <rect
            key={id}
            {...{ x, width, height }}
            y={y - height / 2}
            rx={2.5}
            data-on={id === topNodeOf(node) || undefined}
          />
        );
      })}
    </svg>
  );
}
