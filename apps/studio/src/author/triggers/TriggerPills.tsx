/** A DAG's triggers on its canvas: left of the nodes, with lines to the ports that they fill. */
import type { TriggerDetail } from '@stormglass/contract';
import type { DagName, NodePlace } from '@stormglass/core';
import { useNodes, ViewportPortal } from '@xyflow/react';
import { useEffect } from 'react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { curveOf } from '../canvas/edges/wires.ts';
import { HEADER_HEIGHT, portMiddle } from '../../base/graph/node-geometry.ts';
import { keepRoomAtLeft, useFit } from '../canvas/viewport.ts';
import { useDags } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { clearSelection } from '../../base/document/selection-store.ts';
import { openPortsOf, sourceOf } from './open-ports.ts';
import { kindOf, nearestRunText, triggerText } from './trigger-texts.ts';
import { TriggerIcon } from './TriggerIcon.tsx';
import { useNow, useRunsToday, useTriggers } from './use-triggers.ts';
import type { FlowNode } from '../canvas/flow-model.ts';
import styles from './TriggerPills.module.css';

const PILL = { width: 216, height: 56, gap: 16, reach: 48 };
/** The list beside the canvas has all. */
const PILLS_MAX = 8;

interface PillProps {
  readonly trigger: TriggerDetail;
  readonly isChosen: boolean;
  /** The middle of its right side, and the ports at which its lines end. */
  readonly from: NodePlace;
  readonly ends: readonly NodePlace[];
}

function Pill({ trigger, isChosen, from, ends }: PillProps) {
  const now = useNow();
  const { last } = useRunsToday(trigger);
  const text = triggerText(trigger, now);
  const { width, height } = PILL;
  return (
    <div className={styles['trigger']} data-chosen={isChosen} data-enabled={trigger.enabled}>
      <svg aria-hidden>
        <path d={ends.map((end) => curveOf(from, end)).join(' ')} />
      </svg>
      {/* The list has the same choice for the keyboard. */}
      <button
        type="button"
        className="nopan nodrag"
        tabIndex={-1}
        title={text}
        style={{ left: from.x - width, top: from.y - height / 2, width, height }}
        onClick={(event) => {
          event.stopPropagation();
          clearSelection();
          changeQuery({ trigger: trigger.name });
        }}
      >
        <TriggerIcon kind={kindOf(trigger)} />
        <code>{text}</code>
        <span>{nearestRunText(trigger, last, now)}</span>
      </button>
    </div>
  );
}

function useRoom(isNeeded: boolean): void {
  const fit = useFit();
  useEffect(() => {
    if (!isNeeded) return undefined;
    keepRoomAtLeft(PILL.width + PILL.reach);
    fit();
    return () => keepRoomAtLeft(0);
  }, [isNeeded, fit]);
}

export function TriggerPills({ dag }: { readonly dag: DagName }) {
  const { shown = [], chosen } = useTriggers({ kind: 'dag', name: dag });
  const document = useDocument();
  const functions = useFunctions((state) => state.functions);
  const dags = useDags(document.nodes.some((node) => node.dag !== undefined));
  const nodes = useNodes<FlowNode>().toSorted((a, b) => a.position.x - b.position.x);
  const [first] = nodes;
  useRoom(shown.length > 0 && first !== undefined);
  if (first === undefined) return null;
  const { x, y } = first.position;
  const places = new Map(
    nodes.map(({ id, position, data }) => [id, { ...position, top: data.top }]),
  );
  const ports = openPortsOf(
    document,
    (name) => functions?.get(name),
    (name) => dags?.get(name),
  );
  const pills = shown.slice(0, PILLS_MAX);
  const endsOf = (trigger: TriggerDetail): readonly NodePlace[] => {
    const ends = ports.flatMap((port) => {
      const place = places.get(port.node);
      // A line to a node further right would pass behind others.
      const isDrawn =
        place !== undefined && place.x < x + PILL.width && sourceOf(port, trigger) !== 'none';
      return isDrawn ? { x: place.x, y: place.y + portMiddle(place.top + port.row) } : [];
    });
    return ends.length > 0 ? ends : [{ x, y: y + HEADER_HEIGHT / 2 }];
  };
  return (
    <ViewportPortal>
      {pills.map((trigger, at) => (
        <Pill
          key={trigger.name}
          trigger={trigger}
          isChosen={trigger === chosen}
          from={{
            x: x - PILL.reach,
            y:
              y +
              portMiddle(first.data.top) +
              (at - (pills.length - 1) / 2) * (PILL.height + PILL.gap),
          }}
          ends={endsOf(trigger)}
        />
      ))}
    </ViewportPortal>
  );
}
