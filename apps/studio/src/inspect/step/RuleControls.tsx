/** The button that opens the read rule, and the way from one read with a need to the next. */
import type { Moment } from '@stormglass/contract';
import { ChevronLeft, ChevronRight, ListOrdered } from 'lucide-react';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { pressing } from './MovesBar.tsx';
import styles from './Step.module.css';

export function RuleButton({
  isOpen,
  onToggle,
}: {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}) {
  return (
    <Button variant="plain" aria-pressed={isOpen} preventFocusOnPress onPress={onToggle}>
      <ListOrdered size={15} aria-hidden /> Read rule
    </Button>
  );
}

export function NeedJumps({
  needs,
  head,
}: {
  readonly needs: readonly Moment[];
  readonly head: Moment;
}) {
  if (needs.length === 0) return null;
  const at = needs.indexOf(head);
  return (
    <span className={styles['needs']} data-testid="need-jumps">
      <IconButton
        label="Previous read with a need"
        shortcut="Shift+j"
        {...pressing('previous-need')}
      >
        <ChevronLeft size={15} aria-hidden />
      </IconButton>
      {at >= 0 && `${at + 1} of `}
      {countText(needs.length, 'read')} with a need
      <IconButton label="Next read with a need" shortcut="j" {...pressing('next-need')}>
        <ChevronRight size={15} aria-hidden />
      </IconButton>
    </span>
  );
}
