/** A port of a function or a sub-DAG: its dot, its name, and what it gets. It takes a line or a field. */
import type { MouseEvent } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { type Card, START } from '../../../base/blocks/drawing.ts';
import { LOOKS } from '../../../base/blocks/looks.ts';
import type { Part } from '../../../base/blocks/parts.ts';
import { isFieldChip } from '../../../base/document/form-values.ts';
import { openPanel } from '../../../base/document/panel-store.ts';
import { setPortField } from '../../drawing/actions.ts';
import { useSketch } from '../../drawing/use-drawing.ts';
import { useCardPreview } from '../../example/example-store.ts';
import { useFieldDrop } from '../../slots/field-drag.ts';
import { showNote } from '../interaction-store.ts';
import { startOf, usePressLink } from '../interactions/dragged-link.ts';
import { portOfLine } from '../scene.ts';
import { portPartsOf } from './card-words.ts';
import { CardSentence } from './CardSentence.tsx';
import { briefValue } from './example-line.ts';
import { MEASURES, type PortFace } from './face.ts';
import { PickNumber, useIsAimedAt, useLinkFit } from './link-state.tsx';
import styles from './Card.module.css';

interface PortRowProps {
  readonly card: Card;
  readonly port: PortFace;
  readonly isWide: boolean;
  /** The plain result stands in its row. */
  readonly isShared: boolean;
}

/** The characters that a narrow card has for a port's name and its value, beside the result. */
const SHARED_LENGTH = 13;

export function PortRow({ card, port, isWide, isShared }: PortRowProps) {
  const { name, y, edges, isOpen, isOptional, isGone } = port;
  const [backend, sketch, press] = [useBackend(), useSketch(), usePressLink()];
  const target = { node: card.id, parameter: name };
  const value = useCardPreview(card.id)?.ports.get(name);
  const { ref, isOver, dragged } = useFieldDrop({
    takes: isFieldChip,
    onDrop(chip) {
      const refusal = isFieldChip(chip) ? setPortField(backend, card.id, name, chip) : undefined;
      if (refusal !== undefined) showNote(refusal);
    },
  });
  const [fit, isAimedAt] = [useLinkFit(target), useIsAimedAt(target)];
  const line = sketch.drawing.lines.findLast(
    (one) => one.to === card.id && portOfLine(one) === name,
  );
  const room = isWide ? 24 : (isShared ? SHARED_LENGTH : 20) - name.length;
  const text = value === undefined ? '?' : briefValue(value, Math.max(6, room));
  const given: Part = {
    kind: 'field',
    text,
    source: undefined,
    look: LOOKS.receive,
    isInText: false,
  };
  // Among functions, the line itself says where a whole result comes from.
  const isPlain = !isWide && line !== undefined && edges.every((edge) => edge.value === undefined);
  const parts = isPlain ? [] : portPartsOf(sketch, card, port);
  const isGiven = isOpen && (value !== undefined || !isOptional);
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
      data-aimed={isAimedAt || isOver || undefined}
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
        title={isOpen ? `${name}, from the caller${isOptional ? ', optional' : ''}` : name}
        data-testid={`port-name-${card.id}-${name}`}
        onClick={edit}
      >
        <code>{name}</code>
        {parts.length > 0 && <CardSentence card={card.id} parts={parts} />}
        {isGiven && room >= 3 && <CardSentence card={card.id} parts={[given]} />}
        {isOpen && (isWide || (!isGiven && room >= 8)) && (
          <small>{isGiven ? 'from the caller' : 'optional'}</small>
        )}
      </button>
      <PickNumber {...target} />
    </div>
  );
}
