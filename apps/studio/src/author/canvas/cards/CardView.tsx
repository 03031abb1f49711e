/** A card: a block as its sentence over the example's values, or a function or a sub-DAG with its ports. */
import { isErrorEdge } from '@stormglass/core';
import { type NodeProps, useViewportStore } from '@xyflow/react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useRun } from '../../../base/backend/run-store.ts';
import type { Card } from '../../../base/blocks/drawing.ts';
import { hasEndedAtFilter } from '../../../base/blocks/item-runs.ts';
import { documentStore } from '../../../base/document/document-store.ts';
import { nodeIn } from '../../../base/document/outputs.ts';
import { openPanel } from '../../../base/document/panel-store.ts';
import { mockId, runFormStore } from '../../../base/document/run-form-store.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { mergingNodeOf, useMergedRuns } from '../../../base/dag-picture/merged-runs-store.ts';
import { deferredModule } from '../../../base/ui/deferred-module.ts';
import { useFromSketch } from '../../drawing/use-drawing.ts';
import { pointedStore } from '../../example/pointed-store.ts';
import { readable } from '../../../base/blocks/preview.ts';
import { stayingOf } from '../../example/shown-item.ts';
import { useCardPreview } from '../../example/example-store.ts';
import type { CardData, FlowNode } from '../flow-model.ts';
import { useInteraction } from '../interaction-store.ts';
import { takesMore } from '../scene.ts';
import { getScene, sceneStore } from '../scene-store.ts';
import { printAt } from '../viewport.ts';
import { sourceCardOf } from '../measure/card-words.ts';
import { BoxRunCount, InnerRun } from './BoxRun.tsx';
import { pointedCardStore } from './CardSentence.tsx';
import { CardTitle, usePrint } from './CardTitle.tsx';
import { exampleLineOf } from './example-line.ts';
import { Exits, Next } from './Exits.tsx';
import { type CardGeometry, MEASURES } from '../measure/card-geometry.ts';
import { LinkEnds, PickNumber } from './link-state.tsx';
import { PortRow } from './PortRow.tsx';
import { lookOfKind } from '../../../base/blocks/form-words.ts';
import styles from './Card.module.css';

const LoopIcon = lookOfKind('each').icon;

const useRunBody = deferredModule(() => import('../../../base/run/marks/NodeRunBody.tsx'));

const useMergeRows = deferredModule(() => import('../../../base/dag-picture/MergeRows.tsx'));

interface PartProps {
  readonly card: Card;
  readonly geometry: CardGeometry;
}

function Example({ card, geometry, problem }: PartProps & Pick<CardData, 'problem'>) {
  const preview = useCardPreview(card.id);
  const { print, far, indent } = usePrint();
  if (far) return null;
  const room = Math.floor(
    (geometry.width - (geometry.isWide ? indent : 12) - 12) / (0.58 * Math.max(12.5, print)),
  );
  const unreached =
    card.isReached || card.box !== undefined
      ? undefined
      : 'No line leads here, so it does not run.';
  const failure = preview?.way === 'skipped' ? preview.doubt : preview?.error?.message;
  const warning = unreached ?? problem ?? (failure && readable(failure));
  const pieces =
    warning === undefined ? exampleLineOf(card, preview, room) : [{ kind: 'words', text: warning }];
  return (
    <p
      className={styles['shows']}
      style={{ top: geometry.footTop - 4 }}
      title={pieces.map(({ text }) => text).join('')}
      data-tone={warning !== undefined && unreached === undefined ? 'amber' : undefined}
      data-testid={`example-${card.id}`}
    >
      {pieces.map(({ kind, text }, at) =>
        kind === 'words' ? (
          text
        ) : kind === 'code' ? (
          <code key={at}>{text}</code>
        ) : (
          <b key={at}>{text}</b>
        ),
      )}
    </p>
  );
}

function Ran({ card, geometry }: PartProps) {
  const body = useRunBody();
  const print = useViewportStore(({ transform }) => printAt(transform[2]));
  const { kind } = card;
  const showsFilter = useRun((run) => hasEndedAtFilter(runOfNode(run, card.entry)));
  const { node, edges } = useFromSketch(({ document }) => {
    const shown = (showsFilter && nodeIn(document, card.entry)) || card.node;
    return { node: shown, edges: document.edges.filter(({ from }) => from === shown.id) };
  });
  const isSink = edges.every((edge) => isErrorEdge(edge));
  const place =
    kind === 'each'
      ? { bottom: 16, left: 64 }
      : { top: geometry.footTop - (geometry.isRunInOneRow ? 4 : 0) };
  const width = geometry.isRunInOneRow ? 0.6 * geometry.width : geometry.width;
  const merged = useMergedRuns();
  const rows = useMergeRows();
  if (merged && kind === 'merge' && mergingNodeOf(merged) === card.id)
    return (
      <div className={styles['ran']} style={place}>
        {rows && <rows.MergeRows merged={merged} place="card" />}
      </div>
    );
  return (
    <div className={styles['ran']} style={place} data-rows={geometry.isRunInOneRow ? 'one' : 'two'}>
      {body && (
        <body.NodeRunBody
          node={node}
          edges={edges}
          isSink={isSink}
          box={kind === 'each' ? card : undefined}
          width={width}
          print={print}
        />
      )}
    </div>
  );
}

function Count({ card }: Pick<PartProps, 'card'>) {
  const items = useCardPreview(card.id)?.items;
  if (items === undefined) return null;
  const staying = stayingOf(items).length;
  const text = staying === items.length ? `${staying}` : `${staying} of ${items.length}`;
  return (
    <span className={styles['count']}>
      {card.node.concurrency === 1 ? `${text}, in turn` : text}
    </span>
  );
}

/** The lines between the cards in a box, and the plus after them. */
function Row({ card, geometry, hasRun }: PartProps & { readonly hasRun: boolean }) {
  const byId = useStore(sceneStore, ({ scene }) => scene.byId);
  const [box, held] = [byId.get(card.id), card.row.flatMap(({ id }) => byId.get(id) ?? [])];
  if (box === undefined) return null;
  const x = 2 * MEASURES.rail;
  return (
    <>
      <svg aria-hidden className={styles['between']} data-taken={card.isReached}>
        {held.slice(1).map(({ id, y }) => (
          <path key={id} d={`M${x} ${y - box.y - 32}v24m-4.5 0h9l-4.5 7z`} />
        ))}
      </svg>
      {takesMore(card) && (
        <Next
          to={{ box: card.id }}
          label={`Add a block to ${card.id}, for each item`}
          testId={`into-${card.id}`}
          at={{ x, y: geometry.height - 48, stem: held.length === 0 ? 0 : 20 }}
        >
          {!hasRun && 'for each item'}
        </Next>
      )}
    </>
  );
}

/** Whether nothing stands right below a card, where its plus would. */
const useHasRoom = (id: string): boolean =>
  useStore(sceneStore, ({ scene: { byId, cards } }) => {
    const { x = 0, y = 0, height = 0 } = byId.get(id) ?? {};
    return cards.every(
      (card) =>
        card.y < y + height ||
        card.y > y + height + 56 ||
        card.x > x + 160 ||
        card.x + card.width < x,
    );
  });

/** A line is drawn from it, or a chip of its fields is pointed at. */
function useIsLit(id: string): boolean {
  const isLinked = useInteraction(
    ({ interaction }) =>
      (interaction.kind === 'picking-target' && interaction.from === id) ||
      (interaction.kind === 'dragging-link' && interaction.from.node === id),
  );
  const isSource = useStore(pointedStore, ({ chip }) => {
    const user = pointedCardStore.getState().card ?? selectionStore.getState().selectedNode;
    return sourceCardOf(getScene().input.sketch, chip, user) === id;
  });
  return isLinked || isSource;
}

function DrawnCard({
  card,
  geometry,
  ports,
  warning,
  problem,
  isSelected,
}: PartProps & Pick<CardData, 'ports' | 'warning' | 'problem'> & { readonly isSelected: boolean }) {
  const { id, kind, node, box, isReached } = card;
  const { width, height, isWide, loop, exits, facts, factsTop, foot } = geometry;
  const isMocked = useStore(runFormStore, (forms) =>
    forms.get(documentStore.getState().name)?.mocks.has(mockId(id)),
  );
  const isRunShown = useRun(({ nodes }) => nodes.size > 0);
  const hasRun =
    useRun((run) => runOfNode(run, node.id) !== undefined || run.outcome?.retryOf !== undefined) &&
    box === undefined;
  const hasRoom = useHasRoom(id);
  const isMarked = warning?.card === id;
  return (
    <div
      className={styles['card']}
      style={{ width, height }}
      data-testid={`node-${id}`}
      data-selected={isSelected}
      data-lit={useIsLit(id) || undefined}
      data-amber={(isReached && problem !== undefined) || isMarked || undefined}
      data-grey={!isReached || undefined}
      data-loop={kind === 'each' || loop > 0 || undefined}
      data-wide={isWide || undefined}
    >
      <LinkEnds node={id} />
      <PickNumber node={id} parameter={undefined} />
      {kind === 'wait' && <PickNumber node={id} parameter="question" />}
      {isMocked === true && kind !== 'request' && kind !== 'wait' && (
        <span className={styles['mock']}>mocked</span>
      )}
      {loop > 0 && (
        <>
          <p className={styles['loop']} style={{ height: loop }}>
            <LoopIcon aria-hidden />
            <b>For each</b> <span>{node.each}</span>
          </p>
          <div className={styles['held']} style={{ top: loop }} />
        </>
      )}
      <CardTitle
        card={card}
        geometry={geometry}
        warning={warning}
        problem={problem}
        hasRun={hasRun}
      >
        {kind === 'each' && (isRunShown ? <BoxRunCount card={card} /> : <Count card={card} />)}
      </CardTitle>
      {ports.map((port) => (
        <PortRow
          key={port.name}
          card={card}
          port={port}
          width={width}
          isWide={isWide}
          isShared={exits.some(({ y }) => y === port.y)}
        />
      ))}
      {facts.map((text, at) => (
        <div key={text} className={styles['row']} style={{ top: factsTop + at * MEASURES.row }}>
          <button
            type="button"
            tabIndex={-1}
            className={`ellipsis ${styles['fact'] ?? ''}`}
            title={text}
            onClick={() => openPanel(id, text.endsWith(' tries') ? 'fails' : 'more')}
          >
            {text}
          </button>
        </div>
      ))}
      {kind === 'each' && <Row card={card} geometry={geometry} hasRun={hasRun} />}
      {hasRun && <Ran card={card} geometry={geometry} />}
      {isRunShown && box !== undefined && <InnerRun card={card} geometry={geometry} />}
      {!isRunShown && foot > 0 && <Example card={card} geometry={geometry} problem={problem} />}
      <Exits card={card} geometry={geometry} hasRoom={hasRoom} isSelected={isSelected} />
    </div>
  );
}

/** React Flow also passes the place, which changes in every frame of a drag. */
export const CardView = memo(
  ({
    data: {
      placed: { card, geometry },
      ports,
      warning,
      problem,
    },
    selected,
  }: NodeProps<FlowNode>) =>
    card &&
    geometry && (
      <DrawnCard
        card={card}
        geometry={geometry}
        ports={ports}
        warning={warning}
        problem={problem}
        isSelected={selected}
      />
    ),
  (a, b) => a.data === b.data && a.selected === b.selected,
);
