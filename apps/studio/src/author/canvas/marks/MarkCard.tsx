/** The card of one mark, beside its node: what is wrong, and the buttons that fix it. */
import { intentName } from '@stormglass/core';
import { type Rect, useViewport } from '@xyflow/react';
import { TriangleAlert, X } from 'lucide-react';
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { useCallees } from '../../../base/document/callee-store.ts';
import { performGesture, useDocument } from '../../../base/document/document-store.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { closeMark, openNextMark } from '../../paths/mark-store.ts';
import type { Mark, QuickFix } from '../../paths/mark.ts';
import { quickFixesOf } from '../../paths/paths.ts';
import { SentenceBox, withCode } from '../../paths/Words.tsx';
import { useKeepPuts } from '../../triggers/use-rollbacks.ts';
import { focusNode } from '../focus-node.ts';
import { announce, interact } from '../interaction-store.ts';
import { startPicking } from '../interactions/use-picking-keys.ts';
import { canvasElement } from '../viewport.ts';
import { cardPlaceOf } from './card-place.ts';
import styles from './Marks.module.css';
import { openPanel } from '../../../base/document/panel-store.ts';

interface MarkCardProps {
  readonly mark: Mark;
  /** All that are open. */
  readonly marks: readonly Mark[];
  /** The bounds of the mark's node and of all nodes, in canvas pixels. */
  readonly box: Rect;
  readonly boxes: readonly Rect[];
  /** Around the two ends of each line that the mark is about. */
  readonly ends: readonly Rect[];
  readonly isAsked: boolean;
}

export function MarkCard({ mark, marks, box, boxes, ends, isAsked }: MarkCardProps) {
  const backend = useBackend();
  const [drawn, callees, id] = [useDocument(), useCallees(), useId()];
  const card = useRef<HTMLDivElement>(null);
  const [sizes, setSizes] = useState<{ readonly card: Rect; readonly room: Rect }>();
  const { x, y, zoom } = useViewport();
  const fixes = useMemo(
    () => (callees ? quickFixesOf(drawn, callees, mark) : []),
    [drawn, callees, mark],
  );
  const keepPuts = useKeepPuts(mark.status);
  const [name, hasRoom] = [intentName(mark), (sizes?.card.width ?? 0) > 0];
  useLayoutEffect(() => {
    const [own, room] = [card.current, canvasElement()];
    if (own === null || room === null) return undefined;
    const measure = () =>
      setSizes({ card: own.getBoundingClientRect(), room: room.getBoundingClientRect() });
    const observer = new ResizeObserver(measure);
    for (const element of [own, room]) observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (isAsked && hasRoom)
      card.current
        ?.querySelector<HTMLElement>('[data-fixes] button')
        ?.focus({ preventScroll: true });
  }, [isAsked, hasRoom, name]);
  useEffect(() => {
    const leave = ({ target }: Event) => {
      if (target instanceof Element && target.closest('[data-mark]') === null) closeMark();
    };
    window.addEventListener('pointerdown', leave, true);
    return () => window.removeEventListener('pointerdown', leave, true);
  }, []);

  function close() {
    closeMark();
    focusNode(mark.node);
  }
  function apply(fix: QuickFix) {
    close();
    if (fix.kind === 'edit') {
      performGesture(fix.label, ...fix.commands);
      announce(`Changed the lines of ${mark.node}.`);
    } else if (fix.kind === 'default') openPanel(mark.node, `port:${fix.parameter}`);
    else if (!startPicking(backend, mark.node, fix.source, ['after']))
      interact({
        kind: 'adding',
        anchor: { x: at.left, y: at.top },
        to: { link: { ...fix.source, kind: 'result' } },
      });
  }
  function intend() {
    const { kind, node, subject } = mark;
    close();
    performGesture(`Unmark ${node}`, { type: 'set-intent', kind, node, subject, isIntended: true });
  }

  const onScreen = (rect: Rect): Rect => ({
    ...{ x: x + rect.x * zoom, y: y + rect.y * zoom },
    ...{ width: rect.width * zoom, height: rect.height * zoom },
  });
  const at = sizes
    ? cardPlaceOf(onScreen(box), boxes.map(onScreen), sizes.card, sizes.room, ends.map(onScreen))
    : { left: 0, top: 0 };
  const [{ fix: first, after } = { fix: undefined, after: undefined }] = fixes;
  const subject = after?.node === mark.node ? 'it' : after?.node;
  return (
    <div
      ref={card}
      role="group"
      aria-labelledby={id}
      className={`nodrag nopan nowheel ${styles['card'] ?? ''}`}
      style={{ left: at.left, top: at.top }}
      data-mark
      data-testid="mark"
      onKeyDownCapture={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      {'tip' in at && at.tip !== undefined && (
        <i className={styles['tip']} data-side={at.tip.side} style={{ left: at.tip.left }} />
      )}
      <div className={styles['head']}>
        <TriangleAlert size={16} aria-hidden />
        <h2 id={id}>{withCode(mark.title)}</h2>
        <IconButton label="Close" onPress={close}>
          <X size={14} aria-hidden />
        </IconButton>
      </div>
      <p>
        {withCode(mark.text)}
        {after && ` ${mark.missing ? 'With the missing line' : 'Fixed,'} ${subject} would say:`}
      </p>
      {after && <SentenceBox sentence={after.sentence} />}
      {first?.kind === 'edit' && first.note !== undefined && <p>{withCode(first.note)}</p>}
      <div className={styles['buttons']} data-fixes>
        {fixes.map(({ fix }, index) => (
          <Button
            key={fix.label}
            variant={index === 0 ? 'primary' : 'outline'}
            onPress={() => apply(fix)}
          >
            {fix.label}
          </Button>
        ))}
        {keepPuts !== undefined && (
          <Button variant="primary" onPress={() => (close(), keepPuts())}>
            Keep the puts
          </Button>
        )}
        {mark.isRefused !== true && <Button onPress={intend}>That is intended</Button>}
        {marks.length > 1 && (
          <Button variant="plain" onPress={() => openNextMark(marks)}>
            Next mark
          </Button>
        )}
      </div>
    </div>
  );
}
