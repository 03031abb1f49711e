/** A DAG's triggers on its canvas: left of the nodes, with lines to the ports that they fill. */
import type { NodePlace } from '@stormglass/core';
import { useNodes, ViewportPortal } from '@xyflow/react';
import { useEffect } from 'react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { clearSelection } from '../../base/document/selection-store.ts';
import { HEADER_HEIGHT, portMiddle, SENTENCE_ROWS } from '../../base/graph/node-geometry.ts';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { curveOf } from '../canvas/edges/wires.ts';
import type { FlowNode } from '../canvas/flow-model.ts';
import { interact } from '../canvas/interaction-store.ts';
import { keepRoomAtLeft, useFit } from '../canvas/viewport.ts';
import { sourceOf } from './open-ports.ts';
import { kindOf, nearestRunText, triggerText } from './trigger-texts.ts';
import { TriggerIcon } from './TriggerIcon.tsx';
import { useCall, useDrawnPorts } from './use-call.ts';
import { type DrawnTrigger, useDrawnTriggers } from './use-drawn-triggers.ts';
import { useNow, useRunsToday } from './use-triggers.ts';
import styles from './TriggerPills.module.css';

const PILL = { width: 216, height: 56, gap: 16, reach: 48 };
/** The tab *Triggers* has all. */
const PILLS_MAX = 8;
/** The first node's place, on a canvas that has none yet. */
const NO_NODE = { x: 288, y: 0 };

interface PillProps {
  readonly drawn: DrawnTrigger;
  readonly isChosen: boolean;
  /** The list beside the canvas has the trigger's form. */
  readonly isListed: boolean;
  /** The middle of its right side, and the ports at which its lines end. */
  readonly from: NodePlace;
  readonly ends: readonly NodePlace[];
}

function RunText({ trigger }: Pick<DrawnTrigger, 'trigger'>) {
  return nearestRunText(trigger, useRunsToday(trigger).last, useNow());
}

function Pill({ drawn, isChosen, isListed, from, ends }: PillProps) {
  const { trigger, published, state } = drawn;
  const text = triggerText(trigger, useNow());
  const call = useCall(state === 'published' ? published : undefined);
  const { width, height } = PILL;
  const pending = state === 'deleted' ? 'goes when published' : 'not published yet';
  return (
    <div
      className={styles['trigger']}
      data-chosen={isChosen}
      data-enabled={trigger.enabled && state === 'published'}
      data-state={state}
      data-testid={`trigger-pill-${trigger.name}`}
    >
      <svg aria-hidden>
        <path d={ends.map((end) => curveOf(from, end)).join(' ')} />
      </svg>
      <button
        type="button"
        className="nopan nodrag"
        tabIndex={isListed ? -1 : undefined}
        title={text}
        style={{ left: from.x - width, top: from.y - height / 2, width, height }}
        onClick={(event) => {
          event.stopPropagation();
          clearSelection();
          if (isListed) changeQuery({ trigger: trigger.name });
          else interact({ kind: 'editing-trigger', trigger: trigger.name });
        }}
      >
        <TriggerIcon kind={kindOf(trigger)} />
        <code>{text}</code>
        <span>{state === 'published' ? <RunText trigger={trigger} /> : pending}</span>
      </button>
      {call !== undefined && !isListed && (
        <div
          className={`nopan nodrag ${styles['copy'] ?? ''}`}
          style={{ left: from.x, top: from.y }}
        >
          <CopyButton text={call} label={`Copy a call of ${text}`} />
        </div>
      )}
    </div>
  );
}

function useRoom(isNeeded: boolean, isFirst: boolean): void {
  const fit = useFit();
  useEffect(() => {
    if (!isNeeded) return undefined;
    keepRoomAtLeft(PILL.width + PILL.reach, isFirst);
    // A node that has come with the trigger is not drawn yet.
    const frame = requestAnimationFrame(() => fit());
    return () => {
      cancelAnimationFrame(frame);
      keepRoomAtLeft(0, false);
    };
  }, [isNeeded, isFirst, fit]);
}

/** @param isOnTab the tab *Triggers* is open beside the canvas */
export function TriggerPills({ isOnTab }: { readonly isOnTab: boolean }) {
  const { drawn, chosen } = useDrawnTriggers();
  const ports = useDrawnPorts();
  const nodes = useNodes<FlowNode>().toSorted((a, b) => a.position.x - b.position.x);
  const [first] = nodes;
  useRoom(drawn.length > 0 && first !== undefined, isOnTab);
  const { x, y } = first?.position ?? NO_NODE;
  const places = new Map(
    nodes.map(({ id, position, data }) => [id, { ...position, top: data.top }]),
  );
  const pills = drawn.slice(0, PILLS_MAX);
  const endsOf = ({ trigger }: DrawnTrigger): readonly NodePlace[] => {
    const ends = ports.flatMap((port) => {
      const place = places.get(port.node);
      const source = sourceOf(port, trigger);
      const isGiven = source !== 'none' && (source !== 'caller' || port.isRequired);
      // A line to a node further right would pass behind others.
      const isDrawn = place !== undefined && place.x < x + PILL.width && isGiven;
      return isDrawn ? { x: place.x, y: place.y + portMiddle(place.top + port.row) } : [];
    });
    return ends.length > 0 || first === undefined ? ends : [{ x, y: y + HEADER_HEIGHT / 2 }];
  };
  const middle = y + portMiddle(first?.data.top ?? SENTENCE_ROWS);
  return (
    <ViewportPortal>
      {pills.map((one, at) => (
        <Pill
          key={one.trigger.name}
          drawn={one}
          isChosen={isOnTab && one.trigger === chosen}
          isListed={isOnTab && one.state === 'published'}
          from={{
            x: x - PILL.reach,
            y: middle + (at - (first ? (pills.length - 1) / 2 : 0)) * (PILL.height + PILL.gap),
          }}
          ends={endsOf(one)}
        />
      ))}
    </ViewportPortal>
  );
}
