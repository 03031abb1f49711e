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
import type { Line } from '../../../base/blocks/drawing.ts';
import { headOf, plainRoute } from '../routing/wires.ts';
import { middleOf, pathOf } from '../../../base/graph/route-path.ts';
import { outerCards, type Scene, wireOf } from '../scene.ts';
import { sceneStore } from '../scene-store.ts';
import { interactionStore, useInteraction } from '../interaction-store.ts';
import { canvasElement, useReveal } from '../viewport.ts';
import { MarkCard } from './MarkCard.tsx';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import styles from './Marks.module.css';

/** A shorter line has no room for the words. */
const LABEL_ROOM = 180;
const CARD_ROOM = 280;

interface MarkLayerProps {
  readonly scene: Scene;
  readonly missing: readonly Line[];
}

function MissingLines({ scene, missing }: MarkLayerProps) {
  const routes = useStore(sceneStore, (state) => state.routes);
  const lines = missing
    .flatMap((line) => wireOf(scene, line) ?? [])
    .map((wire) => ({ ...wire, route: routes.get(wire.id) ?? plainRoute(wire) }));
  return (
    <ViewportPortal>
      <svg aria-hidden className={styles['missing']}>
        {lines.map((line) => (
          <g key={line.id} data-testid="missing-line">
            <path d={pathOf(line.route)} />
            <path d={headOf(line)} />
          </g>
        ))}
      </svg>
      {lines
        .filter(({ start, end }) => Math.hypot(end.x - start.x, end.y - start.y) > LABEL_ROOM)
        .map(({ id, route }) => (
          <span
            key={id}
            className={styles['label']}
            style={{ left: middleOf(route).x, top: middleOf(route).y }}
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
    // The panel of a Respond has the same warning, and the card would only cover the drawing.
    if (fresh.kind !== 'no-yes' && fresh.kind !== 'dropped') openMark(fresh, false);
    interactionStore.setState(({ announcement }) => ({
      announcement: `${announcement} Marked: ${headlineOf(fresh).replaceAll('`', '')} Press M to fix it.`,
    }));
  }, [marks]);
  useEffect(() => closeMark, []);
}

/** A line's end, with the words in its row and a stretch of the line. */
const END = { outside: 40, height: 32 };

/** Without a missing line, the mark is about those that lead into its node. */
function endsOf(card: string, mark: Mark, { scene, missing }: MarkLayerProps): Rect[] {
  if (mark.kind === 'dropped')
    return [card, mark.subject].flatMap((id) => scene.byId.get(id) ?? []);
  const lines = (mark.missing ? missing : scene.input.sketch.drawing.lines).filter(
    ({ to }) => to === card,
  );
  const size = { width: NODE_WIDTH + END.outside, height: END.height };
  return lines
    .flatMap((line) => wireOf(scene, line) ?? [])
    .flatMap(({ start, end }) => [
      { x: start.x - NODE_WIDTH, y: start.y - END.height / 2, ...size },
      { x: end.x - END.outside, y: end.y - END.height / 2, ...size },
    ]);
}

export function MarkLayer({ scene, missing }: MarkLayerProps) {
  const { marks } = usePaths();
  const { name, isAsked } = useStore(markStore);
  const isIdle = useInteraction(({ interaction }) => interaction.kind === 'idle');
  const reveal = useReveal();
  const mark = marks.find((candidate) => intentName(candidate) === name);
  const node =
    mark && scene.byId.get(scene.input.sketch.drawing.ownerOf.get(mark.node) ?? mark.node);
  const asked = isAsked ? node?.id : undefined;
  const isGone = name !== undefined && mark === undefined;
  useEffect(() => {
    if (isGone) closeMark();
  }, [isGone]);
  useOpenAtEdit(marks);
  useEffect(() => {
    if (asked === undefined) return;
    const { width = 0, height = 0 } = canvasElement()?.getBoundingClientRect() ?? {};
    // The panel or the workbench has left no room for the card.
    if (Math.min(width, height) < CARD_ROOM) clearSelection();
    reveal(asked);
  }, [asked, reveal]);
  return (
    <>
      {missing.length > 0 && <MissingLines scene={scene} missing={missing} />}
      {mark && node && isIdle && (
        <MarkCard
          mark={mark}
          marks={marks}
          box={node}
          boxes={outerCards(scene)}
          ends={endsOf(node.id, mark, { scene, missing })}
          isAsked={isAsked}
        />
      )}
    </>
  );
}
