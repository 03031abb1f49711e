/** The first row of a card: its icon, and as much of its sentence or name as the zoom has room for. */
import { useViewportStore } from '@xyflow/react';
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Card } from '../../../base/blocks/drawing.ts';
import { type Part, partsText } from '../../../base/blocks/parts.ts';
import { BlockIcon } from '../../../base/blocks/Sentence.tsx';
import { withBreaks } from '../../../base/ui/with-breaks.tsx';
import { showProblem } from '../../problems/show-problem.ts';
import { type CardData, warningTitleOf } from '../flow-model.ts';
import { interact, useInteraction } from '../interaction-store.ts';
import { isCramped, isFar, isFarther, leastPrintAt } from '../viewport.ts';
import { CardSentence } from './CardSentence.tsx';
import { type CardGeometry, hasPills, MEASURES, type Said } from '../measure/card-geometry.ts';
import { NodeName } from './NodeName.tsx';
import { emsOf, linesOf, PRINT_MIN, SENTENCE_SIZE } from '../measure/text-width.ts';
import styles from './Card.module.css';

/** How a sentence is drawn at this zoom, in canvas pixels. The style sheet has the same sizes. */
export function usePrint() {
  const print = useViewportStore(({ transform }) => leastPrintAt(transform[2]));
  const far = useViewportStore(({ transform }) => isFar(transform[2]));
  const cramped = useViewportStore(({ transform }) => isCramped(transform[2]));
  const size = cramped ? print : Math.max(SENTENCE_SIZE, (13 / 12) * print);
  const line = cramped ? 1.15 * size : Math.max(MEASURES.row, 1.36 * size);
  return { print, far, cramped, size, line, indent: Math.min(56, Math.max(26, 1.75 * print)) + 20 };
}

/** The whole sentence, that with its subject shortened, or only verb and subject. One line is tried first. */
function fitting(
  { parts, brief }: Said,
  lines: number,
  count: (parts: readonly Part[]) => number,
): readonly Part[] {
  const rest = parts.findIndex(({ text }) => text === ' with');
  const long = rest === -1 ? [parts] : [parts, [...brief, ...parts.slice(rest)]];
  return (
    long.find((some) => count(some) === 1) ?? long.find((some) => count(some) <= lines) ?? brief
  );
}

function Warning({ warning, problem }: Pick<CardData, 'warning' | 'problem'>) {
  if (problem !== undefined || warning === undefined) return null;
  const title = warningTitleOf(warning);
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag ${styles['problem'] ?? ''}`}
      aria-label={title}
      title={title}
      data-testid={`warns-${warning.kind}`}
      onClick={(event) => {
        // The panel would open, and move the card away.
        event.stopPropagation();
        showProblem(warning);
      }}
    >
      <TriangleAlert size={14} aria-hidden />
    </button>
  );
}

interface CardTitleProps extends Pick<CardData, 'warning' | 'problem'> {
  readonly card: Card;
  readonly geometry: CardGeometry;
  /** A run's rows stand at the card's foot. */
  readonly hasRun: boolean;
  readonly children?: ReactNode;
}

export function CardTitle({
  card: { id, kind },
  geometry,
  warning,
  problem,
  hasRun,
  children,
}: CardTitleProps) {
  const { said, isNamed, isWide, aside, title, loop, width, height, foot, ports, exits, facts } =
    geometry;
  const { print, far, cramped, size, line, indent } = usePrint();
  const isRenaming = useInteraction(
    ({ interaction }) => interaction.kind === 'renaming' && interaction.node === id,
  );
  // From afar, the words take the room of the rows that are left out.
  const hasRows = ports.length + facts.length > 0 || exits.some(({ side }) => side === 'right');
  const farther = useViewportStore(({ transform }) => isFarther(transform[2]));
  const keepsFoot = hasRun && !(isWide ? cramped : farther);
  const grows = kind !== 'each' && (cramped || (far && !hasRows));
  const room = grows
    ? height - loop - (keepsFoot ? foot : 0) - (hasPills(geometry) ? 8 : 0)
    : title;
  const roomy = Math.max(1, Math.floor((room - (far ? 4 : 16)) / line));
  const free = width - indent - 12 - (isNamed || !isWide ? 0 : print * emsOf(aside));
  const count = (some: readonly Part[]) => linesOf(some, free, size, print);
  // Zoomed out a little, the larger type may need a further line, and all lines then stand closer.
  const lines = print > PRINT_MIN && (room - 2) / (roomy + 1) >= 1.2 * size ? roomy + 1 : roomy;
  const isWhole = !far && (print <= PRINT_MIN || count(said.parts) <= roomy);
  const parts = cramped ? said.brief : isWhole ? said.parts : fitting(said, lines, count);
  const isClose = lines > roomy && count(parts) > roomy;
  const clamp = isClose
    ? { WebkitLineClamp: lines, lineHeight: `${(room - 2) / lines}px` }
    : { WebkitLineClamp: roomy };
  return (
    <div className={styles['title']} style={{ height: room }}>
      <span data-port="">
        <BlockIcon look={said.look} />
      </span>
      {isRenaming ? (
        <NodeName node={id} />
      ) : (
        <span className={styles['says']} style={clamp} title={isNamed ? id : partsText(said.parts)}>
          {isNamed ? (
            <span data-name onDoubleClick={() => interact({ kind: 'renaming', node: id })}>
              <b>{withBreaks(id)}</b>
            </span>
          ) : (
            <CardSentence card={id} parts={parts} />
          )}
        </span>
      )}
      {aside !== '' && !isRenaming && (
        <small className={styles['aside']}>
          <span>{aside}</span>
        </small>
      )}
      {aside === '' && !isNamed && kind !== 'each' && !isRenaming && (
        // Fields and messages call a block by its id. A screen reader has it in the card's name.
        <small className={styles['aside']} data-id aria-hidden>
          <span>{id}</span>
        </small>
      )}
      {children}
      {problem !== undefined && isNamed && (
        <span className={styles['problem']} title={problem}>
          <TriangleAlert size={14} aria-hidden />
        </span>
      )}
      <Warning warning={warning} problem={problem} />
    </div>
  );
}
