/** A button that counts the newer rows of a list, and loads them. */
import { ArrowUp } from 'lucide-react';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries } from '../backend/queries.ts';
import { Button } from '../ui/Button.tsx';
import { countText } from '../text/format-amount.ts';

interface NewerButtonProps {
  readonly count: number;
  readonly mayBeMore: boolean;
  readonly noun: string;
}

export function NewerButton({ count, mayBeMore, noun }: NewerButtonProps) {
  const backend = useBackend();
  if (count === 0) return null;
  return (
    <Button size="small" variant="primary" onPress={() => void reloadQueries(backend)}>
      <ArrowUp size={14} aria-hidden />
      {mayBeMore ? `${count}+ new ${noun}s` : countText(count, `new ${noun}`)}
    </Button>
  );
}
