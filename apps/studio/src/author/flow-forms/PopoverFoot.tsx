/** The buttons at the foot of a popover, with their keys. */
import { stopInteraction } from '../canvas/interaction-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import styles from './Forms.module.css';

interface PopoverFootProps {
  readonly action: string;
  readonly isDisabled: boolean;
  readonly onPress: () => void;
}

export function PopoverFoot({ action, ...button }: PopoverFootProps) {
  return (
    <div className={styles['foot']}>
      <Button size="small" variant="plain" onPress={stopInteraction}>
        Cancel <kbd aria-hidden>Esc</kbd>
      </Button>
      <Button size="small" {...button}>
        {action} <kbd aria-hidden>↵</kbd>
      </Button>
    </div>
  );
}
