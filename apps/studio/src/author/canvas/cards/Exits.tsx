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
import { useDrawing } from '../../drawing/use-drawing.ts';
import { acceptOutcome } from '../gestures.ts';
import type { Destination } from '../interaction-store.ts';
import { addFrom, usePressLink } from '../interactions/dragged-link.ts';
import { startPicking } from '../interactions/use-picking-keys.ts';
import { useIsTaken } from './use-is-taken.ts';
import { focusNode } from '../focus-node.ts';
import {
  type ExitGeometry,
  type CardGeometry,
  hasPills,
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
  readonly children?: ReactNode;
}

export function Next({ to, label, testId, at, children }: NextProps) {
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
  const line = useDrawing().lines.find(
    (candidate) => candidate.from === card && outputId(candidate.output) === id,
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
        isOpen ? `${label} has no line. Drag one from here, or click if that is meant.` : label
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

/** @param hasRoom nothing stands right below the card */
export function Exits({
  card,
  geometry,
  hasRoom,
}: {
  readonly card: string;
  readonly geometry: CardGeometry;
  readonly hasRoom: boolean;
}) {
  const { exits, height } = geometry;
  const selected = useStore(selectionStore, (now) =>
    now.selectedNode === card ? now.output : undefined,
  );
  if (exits[0]?.side === 'right')
    return exits.map((exit) => <SideExit key={exit.outcome.id} card={card} exit={exit} />);
  const isLast = exits.every(({ hasLine, outcome }) => !hasLine || isErrorEdge(outcome.output));
  const offered = exits.filter(
    ({ outcome, hasLine }, at) =>
      !hasLine &&
      (outcome.id === selected ||
        (outcome.label === '' && exits.length <= 2) ||
        outcome.label === ANSWERED ||
        outcome.isOpen ||
        (isLast && at === 0)),
  );
  const stem = hasRoom ? (hasPills(geometry) ? 28 : 20) : hasPills(geometry) ? 18 : 4;
  return (
    <>
      {offered.map(({ outcome: { id, label, output }, x }) => (
        <Next
          key={id}
          to={{ link: { ...output, kind: 'result', node: card } }}
          label={`Add a node after ${label && `${label} of `}${card}`}
          testId={`next-${card}${label && `-${label}`}`}
          at={{ x, y: height + stem, stem }}
        />
      ))}
      <div className={styles['exits']} style={{ left: exits[0]?.left }}>
        {exits.map((exit, at) => (
          <span
            key={exit.outcome.id}
            style={{ minWidth: (exits[at + 1]?.left ?? exit.left) - exit.left }}
            data-output={exit.outcome.id}
          >
            {exit.outcome.label === '' ? (
              <ExitDot source={{ node: card }} name="result" />
            ) : (
              <Pill card={card} exit={exit} />
            )}
          </span>
        ))}
      </div>
    </>
  );
}
