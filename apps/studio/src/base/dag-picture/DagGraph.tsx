/**
 * A DAG on the canvas, where it is only shown. It fills its parent. What does not fit there can be panned to,
 * and the view begins at the node that matters most.
 */
import '@xyflow/react/dist/style.css';
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import {
  EdgeLabelRenderer,
  type Node,
  type NodeProps,
  ReactFlow,
  type Viewport,
} from '@xyflow/react';
import { Maximize, Scan } from 'lucide-react';
import {
  createContext,
  type FocusEvent,
  type KeyboardEvent,
  type ReactNode,
  use,
  useLayoutEffect,
  useMemo,
  useState,
} from 'react';
import { useAddressQuery } from '../address/use-address-query.ts';
import { useBusy } from '../ui/busy.ts';
import { IconButton } from '../ui/Button.tsx';
import { type Box, useBox } from '../ui/use-box.ts';
import { arrange, type Arrangement, hasRows, heightWanted, type NodeForm } from './arrange.ts';
import { NodeCard, type NodeLook } from './NodeCard.tsx';
import { TopFloor } from './Picture.tsx';
import { type ShownDag, useDrawing } from './use-drawing.ts';
import { wirePathsOf } from './wire-paths.ts';
import { type WireLook, Wires } from './Wires.tsx';
import { partsText } from '../blocks/parts.ts';
import { type BlockSentence, sentenceOf, sentenceOfBox } from '../blocks/sentence.ts';
import { downwardArrangementsOf } from './downward.ts';
import styles from './DagGraph.module.css';
import { foldedDagOf } from './folded-dag.ts';

interface DagGraphProps {
  /** Must keep its identity while the DAG stays the same. */
  readonly dag: ShownDag;
  readonly label: string;
  /** The pixels that a node's rows need. */
  readonly rowsHeight?: number;
  readonly nodeLook?: (
    node: DagNode,
    size: { readonly form: NodeForm; readonly width: number },
  ) => NodeLook;
  /** The calls of a run, whose values the chips of its blocks then hold. */
  readonly calls?: ReadonlyMap<
    NodeId,
    { readonly arguments?: Readonly<Record<string, string>> | undefined; readonly status?: string }
  >;
  /** In a DAG that runs downward, a block's whole sentence matters more than the rows below it. */
  readonly hasWholeSentences?: boolean;
  readonly wireLook?: (edge: DagEdge, index: number) => WireLook;
  /** The node that the view goes to, until the reader moves it. */
  readonly focus?: NodeId | undefined;
  readonly selected?: NodeId | undefined;
  readonly onPress?: (node: NodeId, isShifted: boolean) => void;
  readonly onPressBeside?: () => void;
}

const Contents = createContext<(id: string, width: number) => ReactNode>(() => null);
const ShownNode = ({ id, width = 0 }: NodeProps) => use(Contents)(id, width);
const nodeTypes = { shown: ShownNode };
const NO_EDGES: never[] = [];
const PRO_OPTIONS = { hideAttribution: true };

const NARROW = 560;
/** From this width on, the room is that of a large screen. */
const WIDE = 1_380;
const ZOOM_MIN = 0.1;

/** Where the graph stands on one axis: in the middle if it fits, else with `point` as near the middle as can be. */
function offsetOf(start: number, room: number, length: number, point: number): number {
  const spare = room - length;
  return Math.round(
    start + (spare >= 0 ? spare / 2 : Math.min(0, Math.max(spare, room / 2 - point))),
  );
}

type Room = Box & { readonly x: number; readonly y: number };

function viewOf(
  arranged: Arrangement,
  room: Room,
  focus: string | undefined,
  zoom = arranged.zoom,
) {
  const {
    x = 0,
    y = 0,
    width = 0,
    height = 0,
  } = arranged.boxes.find(({ id }) => id === focus) ?? arranged.boxes[0] ?? {};
  return {
    x: offsetOf(room.x, room.width, arranged.width * zoom, (x + width / 2) * zoom),
    y: offsetOf(room.y, room.height, arranged.height * zoom, (y + height / 2) * zoom),
    zoom,
  };
}

const spokenName = (id: string, sentence: BlockSentence | undefined): string =>
  sentence === undefined ? id : `${id}: ${partsText(sentence.parts)}`;

const nodeAround = (target: EventTarget): HTMLElement | null =>
  target instanceof Element ? target.closest('.react-flow__node') : null;

export function DagGraph(props: DagGraphProps) {
  const { dag, label, rowsHeight = 0, nodeLook, wireLook, onPress } = props;
  const [box, ref] = useBox();
  const floor = use(TopFloor);
  const isPresenting = useAddressQuery()['present'] === '1';
  const { calls, hasWholeSentences = false } = props;
  const { shown, indexes, boxes, downward } = useMemo(() => foldedDagOf(dag), [dag]);
  const sentences = useMemo(
    () =>
      new Map([
        ...dag.nodes.map(
          (node) => [node.id, sentenceOf(node, dag, calls?.get(node.id)?.arguments)] as const,
        ),
        ...boxes.map((card) => [card.node.id, sentenceOfBox(card, dag)] as const),
      ]),
    [dag, calls, boxes],
  );
  const boxOf = (id = '') => boxes.find((card) => card.nodes.includes(id));
  const [focus, selected] = [props.focus, props.selected].map((id) => boxOf(id)?.node.id ?? id);
  // A box has the look of its node that is selected or has failed, and otherwise that of its items.
  const leadingNodeOf = (id: NodeId) =>
    boxOf(id)?.nodes.find(
      (part) => part === props.selected || calls?.get(part)?.status === 'failed',
    ) ?? id;
  const drawing = useDrawing(
    shown,
    rowsHeight,
    box.width < NARROW,
    sentences,
    downward !== undefined,
  );
  const [side, top, bottom] = [box.width < NARROW ? 12 : 24, floor?.inset ?? 20, 20];
  const room = useMemo(
    () => ({ x: side, y: top, width: box.width - 2 * side, height: box.height - top - bottom }),
    [box, side, top, bottom],
  );
  const candidates = useMemo(
    () =>
      downward && drawing && room.width > 0
        ? downwardArrangementsOf(drawing, downward, room.width, !hasWholeSentences)
        : undefined,
    [downward, drawing, room.width, hasWholeSentences],
  );
  const askFor = floor?.askFor;
  useLayoutEffect(() => {
    if (drawing === undefined || room.width <= 0) return;
    const wanted = candidates?.find(({ form }) => !hasRows(form))?.height;
    askFor?.((wanted ?? heightWanted(drawing, room.width)) + top + bottom);
  }, [askFor, drawing, candidates, room.width, top, bottom]);
  const arranged = useMemo(() => {
    if (drawing === undefined || room.width <= 0 || room.height <= 0) return undefined;
    if (candidates !== undefined)
      return (
        candidates.find(({ height }) => height <= room.height) ??
        candidates.find(({ form }) => !hasRows(form))
      );
    const arrangement = arrange(drawing, room, isPresenting ? 1.6 : room.width > WIDE ? 1.2 : 1);
    return { ...arrangement, wires: wirePathsOf(arrangement.boxes, drawing.edges) };
  }, [drawing, candidates, room, isPresenting]);
  const byId = useMemo(() => new Map(dag.nodes.map((node) => [node.id, node])), [dag]);
  useBusy(drawing === undefined);
  const isPressable = onPress !== undefined;
  const nodes = useMemo(
    () =>
      arranged?.boxes.map(({ id, x, y, width, height }): Node => ({
        ...{
          id,
          type: 'shown',
          position: { x, y },
          width,
          height,
          measured: { width, height },
          data: {},
        },
        ...(byId.has(id) && {
          ariaRole: 'group',
          ariaLabel: spokenName(
            boxes.find(({ node }) => node.id === id)?.id ?? id,
            sentences.get(id),
          ),
        }),
        domAttributes: {
          tabIndex: isPressable && byId.has(id) ? 0 : undefined,
          'aria-current': id === selected || undefined,
        },
      })),
    [arranged, byId, boxes, sentences, isPressable, selected],
  );
  // The reader's own view holds until the nodes move, or another one is selected.
  const [moved, setMoved] = useState<{
    readonly view: Viewport;
    readonly of: unknown;
    readonly selected: unknown;
  }>();
  const move = (view?: Viewport) => setMoved(view && { view, of: arranged, selected });
  const isMoved = moved !== undefined && moved.of === arranged;
  const home = useMemo(
    () => arranged && viewOf(arranged, room, selected ?? focus),
    [arranged, room, selected, focus],
  );
  const view = isMoved && moved.selected === selected ? moved.view : home;
  const overflows =
    arranged !== undefined &&
    view !== undefined &&
    (arranged.width * view.zoom > room.width + 1 || arranged.height * view.zoom > room.height + 1);
  const isFitted = view?.zoom !== arranged?.zoom || !overflows;

  const contentsOf = (id: string, width: number) => {
    const node = byId.get(id);
    const form = arranged?.form ?? 'full';
    if (node !== undefined)
      return (
        <NodeCard
          node={node}
          form={form}
          sentence={sentences.get(id)}
          {...nodeLook?.(byId.get(leadingNodeOf(id)) ?? node, { form, width })}
        />
      );
    const note = drawing?.items.find((item) => item.id === id);
    return (
      <p className={styles['note']} data-testid="sticky-note">
        {note?.text}
      </p>
    );
  };
  const showFocused = ({ target, currentTarget }: FocusEvent) => {
    const node = nodeAround(target);
    if (node === null || arranged === undefined || !target.matches(':focus-visible')) return;
    const [inner, outer] = [node.getBoundingClientRect(), currentTarget.getBoundingClientRect()];
    if (
      inner.left < outer.left ||
      inner.right > outer.right ||
      inner.top < outer.top ||
      inner.bottom > outer.bottom
    )
      move(viewOf(arranged, room, node.dataset['id']));
  };
  const pressByKey = (event: KeyboardEvent) => {
    const node = nodeAround(event.target);
    if (event.key === 'Escape') props.onPressBeside?.();
    if (node !== event.target || !['Enter', ' '].includes(event.key)) return;
    event.preventDefault();
    onPress?.(leadingNodeOf(node.dataset['id'] ?? ''), event.shiftKey);
  };
  return (
    <div
      ref={ref}
      className={styles['graph']}
      data-testid="canvas"
      data-ready={arranged !== undefined}
      data-pressable={isPressable || undefined}
      data-pans={overflows || undefined}
      onFocus={showFocused}
      onKeyDown={pressByKey}
    >
      {arranged && nodes && view && (
        <Contents value={contentsOf}>
          <ReactFlow
            nodes={nodes}
            edges={NO_EDGES}
            nodeTypes={nodeTypes}
            viewport={view}
            onViewportChange={(next) => {
              if (next.x !== view.x || next.y !== view.y || next.zoom !== view.zoom) move(next);
            }}
            onNodeClick={({ shiftKey }, { id }) =>
              byId.has(id) && onPress?.(leadingNodeOf(id), shiftKey)
            }
            onPaneClick={() => props.onPressBeside?.()}
            minZoom={ZOOM_MIN}
            maxZoom={2}
            // A graph that fits leaves the wheel and the finger to the page.
            panOnDrag={overflows}
            panOnScroll={overflows}
            preventScrolling={overflows}
            zoomOnScroll={false}
            zoomOnDoubleClick={false}
            nodesDraggable={false}
            nodesConnectable={false}
            nodesFocusable={false}
            elementsSelectable={false}
            disableKeyboardA11y
            deleteKeyCode={null}
            selectionKeyCode={null}
            multiSelectionKeyCode={null}
            panActivationKeyCode={null}
            proOptions={PRO_OPTIONS}
            role="group"
            aria-label={label}
          >
            <EdgeLabelRenderer>
              <Wires
                wires={arranged.wires}
                boxes={arranged.boxes}
                labelOf={hasRows(arranged.form) ? drawing?.labelOf : undefined}
                indexOf={(at) => (downward ? at : (indexes[at] ?? at))}
                wireLook={wireLook && ((edge, index) => wireLook(dag.edges[index] ?? edge, index))}
              />
            </EdgeLabelRenderer>
          </ReactFlow>
          {(overflows || view.zoom !== arranged.zoom) && (
            <span className={styles['fit']}>
              <IconButton
                label={isFitted ? 'Back to the readable size' : 'Fit everything in view'}
                onPress={() => {
                  const zoom = Math.min(room.width / arranged.width, room.height / arranged.height);
                  move(isFitted ? undefined : viewOf(arranged, room, undefined, zoom));
                }}
              >
                {isFitted ? <Scan size={16} aria-hidden /> : <Maximize size={16} aria-hidden />}
              </IconButton>
            </span>
          )}
        </Contents>
      )}
    </div>
  );
}
