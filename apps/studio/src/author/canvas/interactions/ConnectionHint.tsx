/**
 * A hint at the pointer that explains why a port refuses the dragged link.
 */
import { useConnection } from '@xyflow/react';
import { Ban, Repeat } from 'lucide-react';
import { type RefObject, useEffect, useRef } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { refusalAtPort } from '../connection-rule.ts';
import {
  clearRefusal,
  interact,
  interactionStore,
  showRefusal,
  useInteraction,
} from '../interaction-store.ts';
import { documentForLink } from './moved-link.ts';
import { edgeBetween, linkEndOf } from './pointer-targets.ts';
import styles from './ConnectionHint.module.css';

interface Point {
  readonly x: number;
  readonly y: number;
}

const SEPARATOR = '\u0000';

/** The refused edge under the pointer as one string, so that moving inside a port changes nothing. */
function useRefusedEdge(): string | undefined {
  return useConnection((connection) => {
    if (!connection.inProgress || connection.isValid !== false) return undefined;
    const { fromHandle, toHandle } = connection;
    if (toHandle === null || fromHandle.type === toHandle.type) return undefined;
    const [source, target] =
      fromHandle.type === 'source' ? [fromHandle, toHandle] : [toHandle, fromHandle];
    return [source.nodeId, source.id, target.nodeId, target.id].join(SEPARATOR);
  });
}

function usePointerIn(region: RefObject<HTMLDivElement | null>) {
  const pointer = useRef<Point>({ x: 0, y: 0 });
  useEffect(() => {
    const element = region.current;
    if (element === null) return undefined;
    const follow = (event: PointerEvent) => {
      const bounds = element.getBoundingClientRect();
      pointer.current = { x: event.clientX - bounds.left, y: event.clientY - bounds.top };
      const { refusal, interaction } = interactionStore.getState();
      if (refusal !== undefined && interaction.kind === 'dragging-link') {
        interactionStore.setState({ refusal: { ...refusal, ...pointer.current } });
      }
    };
    element.addEventListener('pointermove', follow, { capture: true });
    return () => element.removeEventListener('pointermove', follow, { capture: true });
  }, [region]);
  return pointer;
}

export function ConnectionHint({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  const backend = useBackend();
  const refused = useRefusedEdge();
  const pointer = usePointerIn(region);
  const refusal = useInteraction((state) => state.refusal);
  const isDragging = useInteraction(({ interaction }) => interaction.kind === 'dragging-link');

  useEffect(() => {
    if (refused === undefined) {
      if (interactionStore.getState().interaction.kind === 'dragging-link') clearRefusal();
      return;
    }
    const [from, output, to, port] = refused.split(SEPARATOR);
    const edge = edgeBetween(linkEndOf(from, output, 'source'), linkEndOf(to, port, 'target'));
    const found = edge && refusalAtPort(documentForLink(), getCallees(backend), edge);
    if (found !== undefined) showRefusal({ ...found, ...pointer.current });
  }, [backend, refused, pointer]);

  if (refusal === undefined) return null;
  const width = region.current?.clientWidth ?? 0;
  const { backEdge } = refusal;
  const isRight = refusal.x > width / 2;
  return (
    <div
      className={styles['hint']}
      data-side={isRight ? 'left' : 'right'}
      style={{ transform: `translate(${refusal.x}px, ${refusal.y}px)` }}
    >
      <div className={styles['box']}>
        <span className={styles['sentence']} data-testid="refusal">
          <Ban size={14} aria-hidden />
          {refusal.reason}
        </span>
        {backEdge !== undefined && !isDragging && (
          <span className={`nodrag nopan ${styles['offer'] ?? ''}`} data-offer>
            <Button
              onPress={() => {
                clearRefusal();
                interact({ kind: 'repeating', node: backEdge.from, backEdge });
              }}
            >
              <Repeat size={14} aria-hidden />
              {refusal.path.length === 1 ? 'Repeat this node' : 'Repeat these nodes'}
            </Button>
          </span>
        )}
      </div>
    </div>
  );
}
