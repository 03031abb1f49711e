/** The light renderer of a graph, for every screen that shows one without editing it. */
import type { DagEdge } from '@stormglass/core';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { type Box, useBox } from '../ui/use-box.ts';
import type { FittedGraph, NodeSize } from './fit-graph.ts';
import type { GraphNode, Named } from './graph-model.ts';
import { type WireLook, WireLine } from './WireLine.tsx';
import styles from './GraphPicture.module.css';

/** The look of one node, as its screen decides it. */
export interface NodeLook {
  /** The node's function. It stands beside the name where there is room. */
  readonly note?: string | undefined;
  /** A status of a run. */
  readonly status?: string | undefined;
  /** The difference from another version. */
  readonly change?: string | undefined;
  /** Highlights the node, and scrolls it into view. */
  readonly isCurrent?: boolean;
  /** Stands at the end of the name's row. */
  readonly mark?: ReactNode;
  /** Stands below the name. */
  readonly rows?: ReactNode;
  readonly testId?: string;
}

interface GraphPictureProps<Node, Edge> {
  /** Must keep its identity while the graph stays the same. */
  readonly fit: (room: Box) => FittedGraph<Node, Edge>;
  /** Without a label the picture is decorative. */
  readonly label?: string;
  /** Gives the picture its room. */
  readonly className: string | undefined;
  readonly nodeLook?: (node: GraphNode<Node, Edge>, size: NodeSize) => NodeLook;
  readonly wireLook?: (edge: Edge) => WireLook;
}

export function GraphPicture<Node extends Named, Edge extends DagEdge>(
  props: GraphPictureProps<Node, Edge>,
) {
  const { fit, label, className = '', nodeLook, wireLook } = props;
  const [room, ref] = useBox();
  const { nodes, wires, size, width, height } = useMemo(() => fit(room), [fit, room]);
  const scrolls = width > room.width || height > room.height;
  return (
    <section
      ref={ref}
      className={`${styles['picture']} ${className}`}
      aria-label={label}
      aria-hidden={label === undefined || undefined}
      tabIndex={scrolls && label !== undefined ? 0 : undefined}
      data-form={size.form}
    >
      <ul>
        {nodes.map((node) => (
          <NodeBox key={node.node.id} placed={node} size={size} {...nodeLook?.(node, size)} />
        ))}
      </ul>
      <svg width={width} height={height} className={styles['wires']} aria-hidden>
        {wires.map((wire, at) => (
          <WireLine
            key={`${wire.edge.from} ${wire.edge.to} ${at}`}
            wire={wire}
            {...wireLook?.(wire.edge)}
          />
        ))}
      </svg>
    </section>
  );
}

interface NodeBoxProps extends NodeLook {
  readonly placed: GraphNode;
  readonly size: NodeSize;
}

function NodeBox({ placed, size: { width, height }, isCurrent, ...look }: NodeBoxProps) {
  const { node, place } = placed;
  const note = look.note === node.id ? undefined : look.note;
  const element = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isCurrent === true)
      element.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isCurrent, placed]);
  return (
    <li
      ref={element}
      className={styles['node']}
      style={{ left: place.x, top: place.y, width, height }}
      aria-current={isCurrent === true ? 'step' : undefined}
      data-status={look.status}
      data-change={look.change}
      data-node={node.id}
      data-testid={look.testId}
    >
      <div className={styles['head']}>
        <p title={note === undefined ? node.id : `${node.id}: ${note}`}>
          <b className="ellipsis">{node.id}</b> {note !== undefined && <small>{note}</small>}
        </p>
        {look.mark}
      </div>
      {look.rows}
    </li>
  );
}
