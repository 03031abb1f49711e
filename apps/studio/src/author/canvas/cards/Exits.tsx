/** A card's ways out: a dot for its result, a pill for each outcome, and the plus for what comes next. */
import { isErrorEdge } from '@stormglass/core';
import { Plus } from 'lucide-react';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import { ANSWERED, endText } from '../../../base/blocks/outcomes.ts';
import type { LinkSource } from '../../../base/document/lines.ts';
import { openPanel } from '../../../base/document/panel-store.ts';
import { outputId } from '../../../base/document/outputs.ts';
import { selectionStore, selectOutput } from '../../../base/document/selection-store.ts';
import type { Card } from '../../../base/blocks/drawing.ts';
import { pathOf } from '../../../base/graph/route-path.ts';
import { hasCode } from '../../drawing/line-edits.ts';
import { sceneStore } from '../scene-store.ts';
import { useFromSketch } from '../../drawing/use-drawing.ts';
import { acceptOutcome } from '../gestures.ts';
import type { Destination } from '../interaction-store.ts';
import { addFrom, startOf, usePressLink } from '../interactions/dragged-link.ts';
import { startPicking } from '../interactions/use-picking-keys.ts';
import { useIsTaken } from './use-is-taken.ts';
import { focusNode } from '../focus-node.ts';
import {
  type ExitGeometry,
  type CardGeometry,
  isBypassed,
  MEASURES,
} from '../measure/card-geometry.ts';
import tiny from '../../../base/ui/TinyButtons.module.css';
import styles from './Card.module.css';

interface NextProps {
  readonly to: Destination;
  readonly label: string;
  readonly testId: string;
  /** The top of its button, and the length of the line above that. */
  readonly at: { readonly x: number; readonly y: number; readonly stem: number };
  /** Words in the button, which `label` must contain. */
  readonly children?: ReactNode;
  /** Words beside the button. */
  readonly caption?: string | false;
}

export function Next({ to, label, testId, at, children, caption }: NextProps) {
  const press = usePressLink();
  const { link } = to;
  const style: CSSProperties & Record<'--stem', string> = {
    left: at.x,
    top: at.y,
    '--stem': `${at.stem}px`,
  };
  return (
    <span
      className={styles['next']}
      style={style}
      data-output={link?.kind === 'result' ? outputId(link) : undefined}
    >
      <button
        type="button"
        tabIndex={-1}
        className={`nodrag nopan ${tiny['round'] ?? ''}`}
        aria-label={label}
        title={label}
        data-testid={testId}
        onPointerDown={(event) => link && press(event, link)}
        onClick={(event) => addFrom(event, to)}
      >
        <Plus size={14} aria-hidden />
        {Boolean(children) && <span>{children}</span>}
      </button>
      {Boolean(caption) && <span aria-hidden>{caption}</span>}
    </span>
  );
}

/** A drag from it draws a line. After a click, a second one says where that ends. */
export function ExitDot({ source, name }: { readonly source: LinkSource; readonly name: string }) {
  const [backend, press] = [useBackend(), usePressLink()];
  const { node, ...output } = source;
  return (
    <span
      aria-hidden
      className={`nodrag nopan ${styles['dot'] ?? ''}`}
      title="Drag a line from here"
      data-testid={`port-${node}-${name}`}
      onPointerDown={(event) => press(event, { ...source, kind: 'result' })}
      onClick={(event) => {
        event.stopPropagation();
        focusNode(node);
        startPicking(backend, node, output);
      }}
    />
  );
}

interface ExitProps {
  readonly card: string;
  readonly exit: ExitGeometry;
}

function Pill({ card, exit: { outcome, hasLine, side } }: ExitProps) {
  const { id, label, end, isOpen, output } = outcome;
  const press = usePressLink();
  const line = useFromSketch(({ drawing }) =>
    drawing.lines.find((candidate) => candidate.from === card && outputId(candidate.output) === id),
  );
  const { isTaken } = useIsTaken(line ?? { from: card, output, edges: [] });
  const isSelected = useStore(
    selectionStore,
    (now) => now.selectedNode === card && now.output === id,
  );
  function choose(event: MouseEvent) {
    // React Flow would select the card in place of its outcome.
    event.stopPropagation();
    if (isOpen) acceptOutcome(card, outcome);
    selectOutput(card, id);
  }
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag nopan ${styles['pill'] ?? ''}`}
      title={
        isOpen ? `${label} has no line. Drag one from here, or click if that is intended.` : label
      }
      data-output={id}
      data-state={hasLine ? 'connected' : isOpen ? 'open' : 'loose'}
      data-taken={isTaken || undefined}
      data-field={output.when === undefined && output.value !== undefined ? '' : undefined}
      data-selected={isSelected}
      data-testid={`output-${card}-${label}`}
      onPointerDown={(event) => press(event, { ...output, kind: 'result', node: card })}
      onClick={choose}
      onDoubleClick={() => openPanel(card, `outcome:${id}`)}
    >
      <span className="ellipsis">{label}</span>{' '}
      {end !== undefined && <small>{endText(outcome, side === 'right')}</small>}
    </button>
  );
}

function SideExit({ card, exit }: ExitProps) {
  const { id, label, output } = exit.outcome;
  const press = usePressLink();
  const source = { ...output, node: card };
  return (
    <div className={styles['exit']} style={{ top: exit.y - MEASURES.row / 2 }} data-output={id}>
      {label === '' ? (
        <code
          aria-hidden
          className="nodrag nopan"
          data-plain
          onPointerDown={(event) => press(event, { ...source, kind: 'result' })}
        >
          result
        </code>
      ) : (
        <Pill card={card} exit={exit} />
      )}
      <ExitDot source={source} name={label || 'result'} />
    </div>
  );
}

/** The pluses of a selected function: for a card after it, and for one that runs beside it. */
function FunctionPluses({
  card: { id, outcomes },
  geometry,
}: Pick<ExitsProps, 'card' | 'geometry'>) {
  const { width, height, exits } = geometry;
  const into = useFromSketch(({ drawing }) => drawing.lines.find(({ to }) => to === id));
  const [first] = exits;
  const isRightward = first?.side === 'right';
  const isAlone = useStore(selectionStore, ({ nodes }) => nodes.size === 1);
  const hasRoomRight = useStore(sceneStore, ({ scene: { byId, cards } }) => {
    const { x = 0, y = 0 } = byId.get(id) ?? {};
    return cards.every(
      (other) =>
        other.x <= x ||
        other.x > x + width + 110 ||
        other.y > y + height ||
        other.y + other.height < y,
    );
  });
  if (!isAlone) return null;
  const rightAt = (y: number) => ({
    x: width + (hasRoomRight ? 36 : isRightward ? 28 : 12),
    y: y - MEASURES.pill,
    stem: 0,
  });
  return (
    <>
      {isRightward && (
        <Next
          to={{ link: { ...outcomes[0]?.output, kind: 'result', node: id } }}
          label={`Add a node after ${id}`}
          testId={`next-${id}`}
          // A line that leaves the port would run through the plus.
          at={rightAt(first.hasLine ? MEASURES.pill : first.y)}
          caption={hasRoomRight && 'after it'}
        />
      )}
      {into && (
        <Next
          to={{ link: startOf(into) }}
          label={`Add a node beside ${id}`}
          testId={`beside-${id}`}
          at={isRightward ? { x: MEASURES.rail, y: height + 10, stem: 0 } : rightAt(MEASURES.rail)}
          caption={(isRightward || hasRoomRight) && 'beside it'}
        />
      )}
    </>
  );
}

interface ExitsProps {
  readonly card: Card;
  readonly geometry: CardGeometry;
  /** Nothing stands right below the card. */
  readonly hasRoom: boolean;
  readonly isSelected: boolean;
}

export function Exits({ card, geometry, hasRoom, isSelected }: ExitsProps) {
  const { exits } = geometry;
  return (
    <>
      {exits[0]?.side === 'right' ? (
        exits.map((exit) => <SideExit key={exit.outcome.id} card={card.id} exit={exit} />)
      ) : (
        <BottomExits card={card.id} exits={exits} hasRoom={hasRoom} />
      )}
      {isSelected && hasCode(card) && card.box === undefined && (
        <FunctionPluses card={card} geometry={geometry} />
      )}
    </>
  );
}

function BottomExits({
  card,
  exits,
  hasRoom,
}: {
  readonly card: string;
  readonly exits: readonly ExitGeometry[];
  readonly hasRoom: boolean;
}) {
  const selected = useStore(selectionStore, (now) =>
    now.selectedNode === card ? now.output : undefined,
  );
  const isLast = exits.every(({ hasLine, outcome }) => !hasLine || isErrorEdge(outcome.output));
  const offered = exits
    .filter((exit) => !isBypassed(exit, exits))
    .filter(
      ({ outcome, hasLine }, at) =>
        !hasLine &&
        (outcome.id === selected ||
          (outcome.label === '' && exits.length <= 2) ||
          outcome.label === ANSWERED ||
          outcome.isOpen ||
          (isLast && at === 0)),
    );
  const plusAt = ({ x, y, outcome }: ExitGeometry) => {
    const stem = outcome.label === '' ? (hasRoom ? 20 : 4) : 18;
    return { x, y: y + stem, stem };
  };
  return (
    <>
      <svg aria-hidden className={styles['stems']}>
        {exits.map(
          ({ outcome, hasLine, stem }) => !hasLine && <path key={outcome.id} d={pathOf(stem)} />,
        )}
      </svg>
      {offered.map((exit) => {
        const { id, label, output } = exit.outcome;
        return (
          <Next
            key={id}
            to={{ link: { ...output, kind: 'result', node: card } }}
            label={`Add a node after ${label && `${label} of `}${card}`}
            testId={`next-${card}${label && `-${label}`}`}
            at={plusAt(exit)}
            caption={exits.length === 1 && label === '' && 'ends'}
          />
        );
      })}
      {exits.map((exit) => (
        <span
          key={exit.outcome.id}
          className={styles['below']}
          style={{ left: exit.x, top: exit.y }}
          data-output={exit.outcome.id}
          data-ends={!exit.hasLine || undefined}
        >
          {exit.outcome.label === '' ? (
            <ExitDot source={{ node: card }} name="result" />
          ) : (
            <Pill card={card} exit={exit} />
          )}
        </span>
      ))}
    </>
  );
}
