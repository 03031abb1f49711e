/** The fields of the selected node's mock or last result. Each begins a line that brings only that field. */
import type { NodeId, NodePlace } from '@stormglass/core';
import { useReactFlow } from '@xyflow/react';
import { GripVertical } from 'lucide-react';
import { type PointerEvent, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useBackend } from '../../../base/backend/backend.ts';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { shortExpression } from '../../../base/text/conditions.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { type Field, fieldsIn, fieldValueText } from '../../fields/fields.ts';
import { useKnownResult } from '../../fields/use-known-result.ts';
import { usePastOutcomes } from '../../fields/use-past-outcomes.ts';
import { boxOf, curveOf } from '../edges/wires.ts';
import type { FlowNode } from '../flow-model.ts';
import {
  interact,
  interactionStore,
  stopInteraction,
  useInteraction,
} from '../interaction-store.ts';
import { useEndLink } from '../interactions/use-connecting.ts';
import { startPicking } from '../interactions/use-picking-keys.ts';
import styles from './FieldList.module.css';

/** As in the style sheet: on the screen a row is never lower. */
const ROW_HEIGHT = 26;
/** In canvas pixels. */
const MARGINS = 24;
const ROWS_MAX = 6;
const FIELDS_MAX = 200;
/** A press that moves less than this is a click. */
const DRAG_MIN = 4;

interface Carried {
  readonly field: Field;
  /** In pixels of the window. */
  readonly start: NodePlace;
  readonly end: NodePlace;
}

function FieldWords({ field: { path, value } }: { readonly field: Field }) {
  const [name, text] = [shortExpression(path), fieldValueText(value)];
  return (
    <>
      <GripVertical size={14} aria-hidden />
      <span className={styles['name']} title={name}>
        {name}
      </span>
      <span className={styles['value']} title={text}>
        <b style={{ flexBasis: `${Math.min(text.length, 12)}ch` }}>{text}</b>
      </span>
    </>
  );
}

function useFieldDrag(node: NodeId) {
  const endLink = useEndLink();
  const [carried, setCarried] = useState<Carried>();
  const isDragging = useInteraction(({ interaction }) => interaction.kind === 'dragging-link');
  const hasMoved = useRef(false);
  function press(event: PointerEvent, field: Field): void {
    if (event.button !== 0) return;
    const { right, top, height } = event.currentTarget.getBoundingClientRect();
    const { clientX, clientY } = event;
    const from = { kind: 'result', node, value: field.path } as const;
    const listening = new AbortController();
    const options = { signal: listening.signal };
    hasMoved.current = false;
    const move = ({ clientX: x, clientY: y }: MouseEvent): void => {
      if (!hasMoved.current && Math.hypot(x - clientX, y - clientY) < DRAG_MIN) return;
      if (!hasMoved.current) interact({ kind: 'dragging-link', from });
      hasMoved.current = true;
      setCarried({ field, start: { x: right, y: top + height / 2 }, end: { x, y } });
    };
    const release = (last: MouseEvent): void => {
      listening.abort();
      setCarried(undefined);
      // Esc may have ended it.
      if (interactionStore.getState().interaction.kind !== 'dragging-link') return;
      if (last.type === 'pointerup') endLink(last, from);
      else stopInteraction();
    };
    window.addEventListener('pointermove', move, options);
    window.addEventListener('pointerup', release, options);
    window.addEventListener('pointercancel', release, options);
  }
  return { carried: isDragging ? carried : undefined, press, hasMoved };
}

/** The rows that fit below the node without covering another. */
function useRoomBelow(node: NodeId): number {
  const { getNodes, getZoom } = useReactFlow<FlowNode>();
  const boxes = new Map(getNodes().map((one) => [one.id, boxOf(one)]));
  const { x = 0, y = 0, height = 0 } = boxes.get(node) ?? {};
  const below = boxes.values().filter((box) => box.y > y && Math.abs(box.x - x) < NODE_WIDTH);
  const gap = Math.min(...below.map((box) => box.y - y - height));
  return Math.max(
    0,
    Math.min(ROWS_MAX, Math.floor(((gap - MARGINS) * Math.min(1, getZoom())) / ROW_HEIGHT)),
  );
}

function Fields({ node, result }: { readonly node: NodeId; readonly result: unknown }) {
  const backend = useBackend();
  const [isOpen, setOpen] = useState(false);
  const { carried, press, hasMoved } = useFieldDrag(node);
  const room = useRoomBelow(node);
  const fields = fieldsIn(result).slice(0, FIELDS_MAX);
  if (fields.length === 0) return null;
  const fitsAll = fields.length <= room;
  const shown =
    isOpen || fitsAll
      ? fields
      : fields.filter(({ depth }) => depth === 1).slice(0, Math.max(0, room - 1));
  const more =
    shown.length === 0 ? countText(fields.length, 'field') : `${fields.length - shown.length} more`;
  return (
    <div
      role="group"
      aria-label={`Fields of ${node}`}
      className={`nodrag nopan ${styles['fields'] ?? ''}`}
      data-folded={shown.length === 0 || undefined}
      onDoubleClick={(event) => event.stopPropagation()}
    >
      <div className={isOpen ? `nowheel ${styles['all'] ?? ''}` : undefined}>
        {shown.map((field) => (
          <button
            key={field.path}
            type="button"
            className={styles['field']}
            data-carried={carried?.field.path === field.path || undefined}
            data-testid={`field-${node}-${shortExpression(field.path)}`}
            onPointerDown={(event) => press(event, field)}
            onClick={({ detail }) => {
              if (detail === 0 || !hasMoved.current)
                startPicking(backend, node, { value: field.path }, ['parameter']);
            }}
          >
            <FieldWords field={field} />
          </button>
        ))}
      </div>
      {!fitsAll && (
        <button
          type="button"
          className={styles['more']}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? 'Fewer' : more}
        </button>
      )}
      {carried &&
        createPortal(
          <div className={styles['carried']} aria-hidden>
            <svg>
              <path d={curveOf(carried.start, carried.end)} />
            </svg>
            <span className={styles['field']} style={{ left: carried.end.x, top: carried.end.y }}>
              <FieldWords field={carried.field} />
            </span>
          </div>,
          document.body,
        )}
    </div>
  );
}

function PastFields({ node }: { readonly node: NodeId }) {
  const [result] = (usePastOutcomes(node).value ?? []).flatMap(({ subject }) =>
    typeof subject !== 'string' && 'result' in subject ? [subject.result] : [],
  );
  return <Fields node={node} result={result} />;
}

export function FieldList({ node }: { readonly node: NodeId }) {
  const known = useKnownResult(node);
  return known === undefined ? (
    <PastFields node={node} />
  ) : (
    <Fields node={node} result={known.result} />
  );
}
