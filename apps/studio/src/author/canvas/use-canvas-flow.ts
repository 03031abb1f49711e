/** React Flow's nodes, edges and change handlers. A drag is no edit until it ends, as one command. */
import { dagsCalledBy } from '@stormglass/core';
import type { EdgeChangeset, NodeChangeset } from '@xyflow/react';
import { useLayoutEffect, useMemo } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { START } from '../../base/blocks/drawing.ts';
import { useDags } from '../../base/document/callee-store.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { useOpenDocument } from '../../base/document/document-store.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { hasDraft } from '../../base/document/open-document.ts';
import { selectionStore, selectMany } from '../../base/document/selection-store.ts';
import { mergingNodeOf, useMergedRuns } from '../../base/dag-picture/merged-runs-store.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { useUnchangedKeeper } from '../../base/ui/unchanged.ts';
import { useProblemContext } from '../problems/use-problem-context.ts';
import { useFaults } from '../drawing/use-faults.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { insertCard, isAlone } from './adding.ts';
import { useStartRows } from './cards/use-start.ts';
import {
  type CardData,
  cardDataOf,
  type FlowEdge,
  type FlowNode,
  missingLinesOf,
} from './flow-model.ts';
import { moveTo } from './gestures.ts';
import { interactionStore, markDropLine } from './interaction-store.ts';
import { useRoutes } from './lines/use-routes.ts';
import { pickedCards } from './picked-cards.ts';
import { wireThrough } from './routing/wires.ts';
import { obstaclesOf, type Scene, sceneOf, wireOf } from './scene.ts';
import { draggedStore, getScene, sceneStore, showDragged } from './scene-store.ts';
import { useFlowElements } from './use-flow-elements.ts';

function onNodesChange(changes: NodeChangeset<FlowNode>): void {
  const dragged = new Map(draggedStore.getState());
  for (const { id, dragging, position } of changes.getByType('position'))
    if (dragging === true && position !== undefined) dragged.set(id, position);
  if (dragged.size > 0) showDragged(dragged);
  const picked = changes.getByType('select');
  if (picked.length === 0) return;
  const { nodes, edges, selectedNode } = selectionStore.getState();
  const focus = picked.findLast(({ selected }) => selected)?.id ?? selectedNode;
  selectMany(pickedCards(getScene(), nodes, picked), edges, focus);
}

function onEdgesChange(changes: EdgeChangeset<FlowEdge>): void {
  const picked = changes.getByType('select');
  if (picked.length === 0) return;
  const { nodes, edges, selectedNode } = selectionStore.getState();
  const next = new Set(edges);
  for (const { id, selected } of picked) {
    if (selected) next.add(id);
    else next.delete(id);
  }
  selectMany(nodes, next, selectedNode);
}

/** A card with lines is only moved: in a dense DAG it is always over some line. */
function onDrag(_event: unknown, { id, position, data }: FlowNode, all: readonly FlowNode[]): void {
  const { scene, routes } = sceneStore.getState();
  const { sketch } = scene.input;
  if (all.length > 1 || id === START || !isAlone(sketch, id)) return;
  // A line from the start is no edge, and the cards that hang there are only being arranged.
  const others = sketch.drawing.lines.filter(({ edges }) => edges.length > 0);
  const theirs = new Map(others.map(({ key }) => [key, routes.get(key) ?? []]));
  markDropLine(wireThrough({ ...data.placed, ...position }, theirs));
}

function endDrag(backend: Backend): void {
  const [scene, dragged] = [getScene(), draggedStore.getState()];
  const { dropLine } = interactionStore.getState();
  const [[id, place] = []] = dragged;
  const card = scene.byId.get(id ?? '')?.card;
  if (dropLine !== undefined && card && place) insertCard(backend, card, dropLine, place);
  else moveTo(scene, dragged);
  markDropLine(undefined);
  showDragged(new Map());
}

/** A run brings only the open DAG, and would pass over the drafts of its sub-DAGs unnoticed. */
const subDagDrafts = (document: DagDocument) =>
  dagsCalledBy(document)
    .filter(hasDraft)
    .map(
      (dag) =>
        [
          calleeKey({ dag }),
          `${dag} has a draft. Runs of this DAG use its published version.`,
        ] as const,
    );

const useFlowProblems = deferredModule(() => import('./flow-problems.ts'));

function useFindings({ input: { sketch } }: Scene) {
  const { document } = sketch;
  const problemsOf = useFlowProblems()?.flowProblemsOf;
  const published = useOpenDocument(({ saved }) => saved?.document);
  const hasDags = useDags(document.nodes.some(({ dag }) => dag !== undefined)) !== undefined;
  const problems = useFunctions((state) => state.problems);
  const faults = useFaults();
  const context = useProblemContext();
  const flow = useMemo(
    () => problemsOf?.(sketch, published, context),
    [problemsOf, sketch, published, context],
  );
  return useMemo(() => {
    const ofFunctions = [...problems].map(([name, { detail }]) => [name, detail] as const);
    return {
      ...{ hasDags, flow, ofCallees: new Map([...ofFunctions, ...subDagDrafts(document)]) },
      faults: new Map(
        faults
          // An outcome has its own colour, and a grey card too.
          .filter(({ kind }) => kind !== 'outcome' && kind !== 'grey')
          .toReversed()
          .map(({ card, kind, headline }) => [
            card,
            (kind === 'empty' ? headline[1] : headline.join(' ')).replaceAll('`', ''),
          ]),
      ),
    };
  }, [hasDags, flow, problems, document, faults]);
}

function resetStores(): void {
  sceneStore.setState(sceneStore.getInitialState());
  showDragged(new Map());
}

export function useCanvasFlow() {
  const backend = useBackend();
  const [sketch, start] = [useSketch(), useStartRows()];
  const hasRun = useRun(({ nodes }) => nodes.size > 0);
  const ranTwice = mergingNodeOf(useMergedRuns());
  const scene = useMemo(
    () => sceneOf({ sketch, start, hasRun, ranTwice }),
    [sketch, start, hasRun, ranTwice],
  );
  const findings = useFindings(scene);
  const keepData = useUnchangedKeeper<CardData>();
  const data = useMemo(() => keepData(cardDataOf(scene, findings)), [keepData, scene, findings]);
  const missing = useMemo(() => missingLinesOf(scene, findings.flow?.marks), [scene, findings]);
  const { lines } = sketch.drawing;
  const found = useRoutes(
    useMemo(
      () => ({
        boxes: obstaclesOf(scene),
        wires: [...lines, ...missing]
          .filter(({ key }) => !scene.routes.has(key))
          .flatMap((line) => wireOf(scene, line) ?? []),
      }),
      [scene, lines, missing],
    ),
  );
  const routes = useMemo(() => new Map([...found, ...scene.routes]), [found, scene]);
  useLayoutEffect(() => sceneStore.setState({ scene, routes }), [scene, routes]);
  useLayoutEffect(() => resetStores, []);

  const elements = useFlowElements({ scene, data, routes, problems: findings.flow });
  const onDragStop = () => endDrag(backend);
  return { scene, elements, missing, onNodesChange, onEdgesChange, onDrag, onDragStop };
}
