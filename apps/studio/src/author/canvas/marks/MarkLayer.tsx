/** The open marks on the canvas: their missing lines, and the card of one. A new mark opens its card. */
import { intentName } from '@stormglass/core';
import { type Rect, ViewportPortal } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { documentStore } from '../../../base/document/document-store.ts';
import { clearSelection } from '../../../base/document/selection-store.ts';
import { closeMark, markStore, openMark } from '../../paths/mark-store.ts';
import { headlineOf, type Mark } from '../../paths/mark.ts';
import { usePaths } from '../../paths/use-paths.ts';
import { routeStore } from '../edges/route-store.ts';
import { arrowAt, boxOf, lineOf, wiresOf } from '../edges/wires.ts';
import type { Flow } from '../flow-model.ts';
import { interactionStore, useInteraction } from '../interaction-store.ts';
import { canvasElement, useReveal } from '../viewport.ts';
import { MarkCard } from './MarkCard.tsx';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import styles from './Marks.module.css';

/** A shorter stretch has no room for the words. */
const LABEL_ROOM = 130;
const CARD_ROOM = 280;

function MissingLines({ nodes, missing }: Pick<Flow, 'nodes' | 'missing'>) {
  const routes = useStore(routeStore);
  const lines = wiresOf(nodes, missing).map((wire) => ({
    ...wire,
    ...lineOf(wire.start, wire.end, routes.get(wire.id)),
  }));
  return (
    <ViewportPortal>
      <svg aria-hidden className={styles['missing']}>
        {lines.map(({ id, path, end }) => (
          <g key={id} data-testid="missing-line">
            <path d={path} />
            <path d={arrowAt(end)} />
          </g>
        ))}
      </svg>
      {lines
        .filter(({ from, to }) => to.x - from.x > LABEL_ROOM)
        .map(({ id, from, to }) => (
          <span
            key={id}
            className={styles['label']}
            style={{ left: (from.x + to.x) / 2, top: (from.y + to.y) / 2 }}
          >
            the missing line
          </span>
        ))}
    </ViewportPortal>
  );
}

/** Opens a mark that an edit of the lines has brought. A new wait has no line yet, which is no news. */
function useOpenAtEdit(marks: readonly Mark[]): void {
  const seen = useRef({ marks, open: documentStore.getState() });
  useEffect(() => {
    const [before, open] = [seen.current, documentStore.getState()];
    seen.current = { marks, open };
    if (open.name !== before.open.name || open.history.gestures === before.open.history.gestures)
      return;
    const known = new Set(before.marks.map(intentName));
    const fresh = marks.find((mark) => !known.has(intentName(mark)));
    if (fresh === undefined) return;
    if (fresh.kind !== 'no-yes') openMark(fresh, false);
    interactionStore.setState(({ announcement }) => ({
      announcement: `${announcement} Marked: ${headlineOf(fresh).replaceAll('`', '')} Press M to mend it.`,
    }));
  }, [marks]);
  useEffect(() => closeMark, []);
}

/** A line's end, with the words in its row and a stretch of the line. */
const END = { outside: 40, height: 32 };

/** Without a missing line, the mark is about those that lead into its node. */
function endsOf(mark: Mark, { nodes, edges, missing }: Flow): Rect[] {
  const lines = (mark.missing ? missing : edges).filter(({ target }) => target === mark.node);
  const size = { width: NODE_WIDTH + END.outside, height: END.height };
  return wiresOf(nodes, lines).flatMap(({ start, end }) => [
    { x: start.x - NODE_WIDTH, y: start.y - END.height / 2, ...size },
    { x: end.x - END.outside, y: end.y - END.height / 2, ...size },
  ]);
}

export function MarkLayer({ nodes, edges, missing }: Flow) {
  const { marks } = usePaths();
  const { name, isAsked } = useStore(markStore);
  const isIdle = useInteraction(({ interaction }) => interaction.kind === 'idle');
  const reveal = useReveal();
  const mark = marks.find((one) => intentName(one) === name);
  const node = nodes.find(({ id }) => id === mark?.node);
  const asked = isAsked ? mark?.node : undefined;
  const isGone = name !== undefined && mark === undefined;
  useEffect(() => {
    if (isGone) closeMark();
  }, [isGone]);
  useOpenAtEdit(marks);
  useEffect(() => {
    if (asked === undefined) return;
    const { width = 0, height = 0 } = canvasElement()?.getBoundingClientRect() ?? {};
    // The inspector or the workbench has left no room for the card.
    if (Math.min(width, height) < CARD_ROOM) clearSelection();
    reveal(asked);
  }, [asked, reveal]);
  return (
    <>
      {missing.length > 0 && <MissingLines nodes={nodes} missing={missing} />}
      {mark && node && isIdle && (
        <MarkCard
          mark={mark}
          marks={marks}
          box={boxOf(node)}
          boxes={nodes.map(boxOf)}
          ends={endsOf(mark, { nodes, edges, missing })}
          isAsked={isAsked}
        />
      )}
    </>
  );
}
