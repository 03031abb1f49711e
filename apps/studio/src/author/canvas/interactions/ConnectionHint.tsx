/**
 * Follows a dragged link: says what its drop will do, or explains at the pointer why that is refused.
 */
import { Ban, Repeat } from 'lucide-react';
import { type RefObject, useEffect } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { dropText } from '../drop.ts';
import {
  clearRefusal,
  interact,
  interactionStore,
  showRefusal,
  useInteraction,
} from '../interaction-store.ts';
import { dropAt, dropHintStore } from './dragged-link.ts';
import { pointInCanvas } from './use-connecting.ts';
import styles from './ConnectionHint.module.css';

export function ConnectionHint({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  const backend = useBackend();
  const refusal = useInteraction((state) => state.refusal);
  const isDragging = useInteraction(({ interaction }) => interaction.kind === 'dragging-link');

  useEffect(() => {
    if (!isDragging) return undefined;
    const follow = (event: PointerEvent) => {
      const { interaction, refusal: shown } = interactionStore.getState();
      if (interaction.kind !== 'dragging-link') return;
      const drop = dropAt(backend, event, interaction.from);
      if (drop?.refusal !== undefined) showRefusal({ ...drop.refusal, ...pointInCanvas(event) });
      else if (shown !== undefined) clearRefusal();
      const [target, other] = drop?.targets ?? [];
      const hint = drop && {
        node: drop.node,
        target: other ? undefined : target,
        isLine: drop.use === undefined,
        text: dropText(getDocument(), drop),
      };
      dropHintStore.setState(drop?.refusal === undefined ? hint : undefined, true);
    };
    window.addEventListener('pointermove', follow, true);
    return () => {
      window.removeEventListener('pointermove', follow, true);
      dropHintStore.setState(undefined, true);
    };
  }, [backend, isDragging]);

  if (refusal === undefined) return null;
  const width = region.current?.clientWidth ?? 0;
  const { backEdge } = refusal;
  const isRight = refusal.x > width / 2;
  return (
    <div
      className={styles['hint']}
      data-refusal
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
