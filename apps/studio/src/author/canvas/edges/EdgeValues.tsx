/**
 * The values that the edges carried in the shown run: one label for each output, where its edges begin. A
 * click opens the whole value.
 */
import type { NodePlace } from '@stormglass/core';
import { EdgeLabelRenderer, type Rect, useViewportStore } from '@xyflow/react';
import { memo } from 'react';
import { leadingConflictOf, useRunConflicts } from '../../../base/backend/run-conflicts.ts';
import { useRun } from '../../../base/backend/run-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { carriedBy } from '../../../base/run/marks/carried-value.ts';
import { showValue } from '../../../base/run/marks/value-store.ts';
import { valueWithin } from '../../../base/text/short-value.ts';
import type { Flow, FlowEdge } from '../flow-model.ts';
import { boxOf, wiresOf } from './wires.ts';
import styles from './EdgeValues.module.css';

/** Pixels on the screen. */
const LABEL = { character: 6.7, padding: 10, height: 13 };
/** Less than `cut` characters of a value tell nothing, so only its brackets are shown then. */
const LENGTH = { min: 3, cut: 8, max: 22 };
/** Canvas pixels that a label leaves free before the next node, and before itself if it has plenty. */
const MARGIN = 10;
const INDENT = 12;
/** With less room than this, a label would hide its edge, so it stands above it. */
const ON_EDGE_ROOM_MIN = 80;
const ROOM_MAX = 240;

/** The canvas pixels from a port to the next node at its right. */
const roomAt = ({ x, y }: NodePlace, boxes: readonly Rect[]): number =>
  boxes.reduce(
    (room, box) =>
      box.x + box.width > x && box.y < y + 16 && box.y + box.height > y - 28
        ? Math.min(room, box.x - x - MARGIN)
        : room,
    ROOM_MAX,
  );

interface LabelProps extends NodePlace {
  /** Any edge with data that leaves the output: all carry the same. */
  readonly edge: FlowEdge;
  readonly room: number;
  readonly zoom: number;
}

function LabelView({ edge: { source, target, data }, x, y, room, zoom }: LabelProps) {
  const json = useRun(
    (run) =>
      data && carriedBy(data.edge, data.index, runOfNode(run, source), runOfNode(run, target)),
  );
  const key = useRunConflicts(({ conflicts }) => leadingConflictOf(conflicts)?.moment.key);
  // An edge that tells of the key of a conflict has that key's version as its label.
  const hasVersion = useRun(
    (run) =>
      key !== undefined &&
      runOfNode(run, source)?.triggers.some(({ readSet, dependencies, writes = {} }) =>
        [readSet, dependencies, writes].some((versions) => Object.hasOwn(versions, key)),
      ),
  );
  const isOnEdge = room >= ON_EDGE_ROOM_MIN;
  const indent = isOnEdge ? INDENT : 0;
  const length = Math.floor(((room - indent) * zoom - LABEL.padding) / LABEL.character);
  if (json === undefined || hasVersion === true || length < Math.min(LENGTH.min, json.length))
    return null;
  const isStub = length < Math.min(LENGTH.cut, json.length);
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag nopan ${styles['value'] ?? ''}`}
      style={{
        transform: `translate(${x + indent}px, ${y}px) translateY(${isOnEdge ? -50 : -130}%)`,
      }}
      title={valueWithin(json, 400)}
      data-testid={`value-from-${source}`}
      onClick={(event) => {
        event.stopPropagation();
        showValue(`From ${source}`, json);
      }}
    >
      {valueWithin(json, isStub ? LENGTH.min : Math.min(length, LENGTH.max))}
    </button>
  );
}

const Label = memo(LabelView);

/** The zoom is rounded, so that a gesture does not draw every label on every frame. */
const ZOOM_STEPS = 20;

export function EdgeValues({ nodes, edges }: Flow) {
  const zoom = useViewportStore(({ transform }) =>
    Math.min(1, Math.floor(transform[2] * ZOOM_STEPS) / ZOOM_STEPS),
  );
  const boxes = nodes.map(boxOf);
  const outputs = new Map(
    edges
      .filter(({ data }) => data?.edge.parameter !== undefined)
      .map((edge) => [`${edge.source} ${edge.sourceHandle}`, edge]),
  );
  const byId = new Map([...outputs.values()].map((edge) => [edge.id, edge]));
  // Zoomed out, the labels of neighbouring outputs would overprint each other.
  const wires = wiresOf(nodes, [...byId.values()]).filter(({ start }, _, all) =>
    all.every(
      ({ start: { x, y } }) =>
        x !== start.x || y >= start.y || (start.y - y) * zoom >= LABEL.height,
    ),
  );
  return (
    <EdgeLabelRenderer>
      {wires.map(({ id, start }) => {
        const edge = byId.get(id);
        return (
          edge && <Label key={id} edge={edge} {...start} room={roomAt(start, boxes)} zoom={zoom} />
        );
      })}
    </EdgeLabelRenderer>
  );
}
