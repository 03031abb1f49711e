/** A port of a function or a sub-DAG: its dot, its name, and what it gets. It takes a line or a field. */
import type { MouseEvent } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { type Card, START } from '../../../base/blocks/drawing.ts';
import { LOOKS } from '../../../base/blocks/looks.ts';
import { type Part, partsText } from '../../../base/blocks/parts.ts';
import { isFieldChip } from '../../../base/document/form-values.ts';
import { openPanel } from '../../../base/document/panel-store.ts';
import { setPortField } from '../../edits/actions.ts';
import { useCardPreview } from '../../example/example-store.ts';
import { useFieldDrop } from '../../example/field-drag.ts';
import { showNote } from '../interaction-store.ts';
import { startOf, usePressLink } from '../interactions/dragged-link.ts';
import type { PortData } from '../flow-model.ts';
import { CardSentence } from './CardSentence.tsx';
import { briefValue } from '../../../base/blocks/preview-pieces.ts';
import { MEASURES } from '../measure/card-geometry.ts';
import { PickNumber, useIsTargeted, useLinkFit } from './link-state.tsx';
import styles from './Card.module.css';
import { usePrint } from './CardTitle.tsx';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';

interface PortRowProps {
  readonly card: Card;
  readonly port: PortData;
  readonly width: number;
  readonly isWide: boolean;
  /** The plain result appears in its row. */
  readonly isShared: boolean;
}

export function PortRow({ card, port, width, isWide, isShared }: PortRowProps) {
  const { name, y, edges, isOpen, isOptional, isGone, line, gets, isLost } = port;
  const [backend, press] = [useBackend(), usePressLink()];
  const target = { node: card.id, parameter: name };
  const value = useCardPreview(card.id)?.ports.get(name);
  const { ref, isOver, dragged } = useFieldDrop({
    takes: isFieldChip,
    onDrop(chip) {
      const refusal = isFieldChip(chip) ? setPortField(backend, card.id, name, chip) : undefined;
      if (refusal !== undefined) showNote(refusal);
    },
  });
  const [fit, isTargeted] = [useLinkFit(target), useIsTargeted(target)];
  const { print, far } = usePrint();
  // In characters, beside the name, the word "result" and a chip's icon.
  const letters =
    (isWide ? Math.min(280, width - 64) : NODE_WIDTH - 24) / (0.58 * Math.max(12.5, print));
  const room = Math.floor(letters - name.length - (isShared && !far ? 7 : 0) - 4);
  const whole = value === undefined ? '?' : briefValue(value, Math.max(13, room));
  const text = whole.length <= room ? whole : '';
  const given: Part = {
    kind: 'field',
    text,
    source: undefined,
    look: LOOKS.receive,
    isInText: false,
  };
  // In a narrow card, the line itself says what comes.
  const all = !isWide && line !== undefined ? [] : gets;
  const parts = isWide || partsText(all).length <= room + 2 ? all : [];
  const isGiven = isOpen && !isLost && (value !== undefined || !isOptional);
  function edit(event: MouseEvent) {
    if (event.shiftKey || event.ctrlKey || event.metaKey) return;
    event.stopPropagation();
    if (isGiven && event.target instanceof Element && event.target.closest('[data-sentence]'))
      openPanel(START, 'example');
    else openPanel(card.id, `port:${name}`);
  }
  return (
    <div
      ref={ref}
      className={styles['row']}
      style={{ top: y - MEASURES.row / 2 }}
      data-port={name}
      data-shared={isShared || undefined}
      data-targeted={isTargeted || isOver || undefined}
      data-fit={dragged === undefined ? fit : 'fits'}
      data-gone={isGone || undefined}
    >
      <span
        className={`nodrag nopan ${styles['dot'] ?? ''}`}
        data-dot
        data-open={edges.length === 0 || undefined}
        data-testid={`port-${card.id}-${name}`}
        onPointerDown={(event) =>
          press(event, line ? startOf(line) : { ...target, kind: 'parameter' }, line)
        }
      />
      <button
        type="button"
        tabIndex={-1}
        className={styles['port']}
        title={
          isOpen
            ? `${name}, ${isLost ? 'missing' : `from the caller${isOptional ? ', optional' : ''}`}`
            : `${name}: ${partsText(gets)}`
        }
        data-testid={`port-name-${card.id}-${name}`}
        onClick={edit}
      >
        <code>{name}</code>
        {parts.length > 0 && <CardSentence card={card.id} parts={parts} />}
        {isGiven && room >= 0 && <CardSentence card={card.id} parts={[given]} />}
        {isOpen && (isWide || (!isGiven && room >= 5)) && (
          <small>{isLost ? 'missing' : isGiven ? 'from the caller' : 'optional'}</small>
        )}
      </button>
      <PickNumber {...target} />
    </div>
  );
}
