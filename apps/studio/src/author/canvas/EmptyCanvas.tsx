/**
 * The hint on an empty canvas.
 */
import { Plus } from 'lucide-react';
import { Button } from '../../base/ui/Button.tsx';
import { interact, useInteraction } from './interaction-store.ts';
import { usePlaceInView } from './viewport.ts';
import styles from './EmptyCanvas.module.css';

export function EmptyCanvas() {
  const isAdding = useInteraction(({ interaction }) => interaction.kind === 'adding');
  const { middle } = usePlaceInView();
  if (isAdding) return null;
  return (
    <div className={styles['empty']}>
      <p className={styles['title']}>Begin with a block or a function</p>
      <p className={styles['text']}>
        <strong>Get a key</strong>, <strong>Add to a number</strong> and <strong>Put a key</strong>{' '}
        make a counter without code. An <strong>Endpoint</strong> begins a service, and{' '}
        <strong>New function</strong> makes your own. Draw a line from a result to a port.
      </p>
      <Button
        variant="primary"
        data-testid="add-first"
        onPress={() => interact({ kind: 'adding', ...middle(), link: undefined })}
      >
        <Plus size={16} aria-hidden />
        Add a node
      </Button>
    </div>
  );
}
