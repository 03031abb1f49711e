/** A button that counts the newer rows of a list, and loads them. */
import { ArrowUp } from 'lucide-react';
import { askAgain } from '../api/use-answer.ts';
import { Button } from '../design/primitives/Button.tsx';
import { countText } from '../run/format-amount.ts';

interface NewerButtonProps {
  readonly count: number;
  readonly mayBeMore: boolean;
  readonly noun: string;
}

export function NewerButton({ count, mayBeMore, noun }: NewerButtonProps) {
  if (count === 0) return null;
  return (
    <Button size="small" variant="primary" onPress={() => void askAgain()}>
      <ArrowUp size={14} aria-hidden />
      {mayBeMore ? `${count}+ new ${noun}s` : countText(count, `new ${noun}`)}
    </Button>
  );
}
