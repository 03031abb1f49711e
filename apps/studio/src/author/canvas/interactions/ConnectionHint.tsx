/**
 * Explains at the pointer why a link is refused.
 */
import { Ban, Repeat } from 'lucide-react';
import type { RefObject } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { repeatAlong } from '../gestures.ts';
import { clearRefusal, useInteraction } from '../interaction-store.ts';
import styles from './ConnectionHint.module.css';

export function ConnectionHint({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  const refusal = useInteraction((state) => state.refusal);
  const isDragging = useInteraction(({ interaction }) => interaction.kind === 'dragging-link');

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
                repeatAlong(backEdge);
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
