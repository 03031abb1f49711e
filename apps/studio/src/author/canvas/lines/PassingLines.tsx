/** Two lines that are no part of the drawing: a link that is being drawn, and the way of a field. */
import { ViewportPortal } from '@xyflow/react';
import { useStore } from 'zustand';
import { outputId } from '../../../base/document/outputs.ts';
import { useSelectedNode } from '../../../base/document/selection-store.ts';
import { usePointedChip } from '../../example/pointed-store.ts';
import { sourceCardOf } from '../measure/card-words.ts';
import { MEASURES } from '../measure/card-geometry.ts';
import { fieldMiddleOf } from '../measure/start-rows.ts';
import { pointedCardStore } from '../cards/CardSentence.tsx';
import { useInteraction } from '../interaction-store.ts';
import { linkStore } from '../interactions/dragged-link.ts';
import { exitOf, type Scene } from '../scene.ts';
import { plainRoute } from '../routing/wires.ts';
import { pathOf } from '../../../base/graph/route-path.ts';
import styles from './LineView.module.css';

export function DraggedLine({ scene }: { readonly scene: Scene }) {
  const from = useInteraction(({ interaction }) =>
    interaction.kind === 'dragging-link' ? interaction.from : undefined,
  );
  const isRefused = useInteraction(({ refusal }) => refusal !== undefined);
  const point = useStore(linkStore, (link) => link.point);
  const card = scene.byId.get(from?.node ?? '');
  if (from === undefined || card === undefined || point === undefined) return null;
  const exit = from.kind === 'result' ? exitOf(card, outputId(from)) : undefined;
  const port = card.geometry?.ports.find(
    ({ name }) => from.kind === 'parameter' && name === from.parameter,
  );
  const leaves = exit?.side === 'bottom' ? 'down' : 'right';
  const [start, end] = exit
    ? [exit.point, point]
    : [point, { x: card.x, y: card.y + (port?.y ?? 0) }];
  const arrives = leaves === 'down' && end.y > start.y ? 'down' : 'right';
  return (
    <ViewportPortal>
      <svg
        aria-hidden
        className={styles['over']}
        style={{ zIndex: 1001 }}
        data-refused={isRefused || undefined}
      >
        <path d={pathOf(plainRoute({ start, end, leaves, arrives }))} />
      </svg>
    </ViewportPortal>
  );
}

const BESIDE = 24;

/** From the source of the chip that is pointed at to the card that has it, if both are in one column. */
export function FieldWay({ scene }: { readonly scene: Scene }) {
  const [chip, selected] = [usePointedChip(), useSelectedNode()];
  const to = scene.byId.get(useStore(pointedCardStore, ({ card }) => card) ?? selected ?? '');
  const from = scene.byId.get(sourceCardOf(scene.input.sketch, chip, to?.id) ?? '');
  if (chip === undefined || from === undefined || to === undefined) return null;
  const isAbove =
    from.y + from.height < to.y && from.x < to.x + to.width && to.x < from.x + from.width;
  if (!isAbove) return null;
  const row = from.card ? undefined : fieldMiddleOf(scene.input.start, from.width, chip);
  const start = { x: from.x + from.width, y: from.y + (row ?? MEASURES.rail) };
  const end = { x: to.x + to.width + 8, y: to.y + MEASURES.rail };
  const between = scene.cards.filter(
    (card) =>
      card.y + card.height > from.y &&
      card.y <= to.y &&
      card.x < start.x &&
      card.x + card.width > from.x,
  );
  const x = Math.max(...between.map((one) => one.x + one.width)) + BESIDE;
  return (
    <ViewportPortal>
      <svg aria-hidden className={styles['over']} data-field data-testid="field-way">
        <path d={pathOf([start, { x, y: start.y }, { x, y: end.y }, end])} />
      </svg>
    </ViewportPortal>
  );
}
