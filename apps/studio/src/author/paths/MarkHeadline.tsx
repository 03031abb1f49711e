/** The first open mark as the canvas's headline. Beside a run's headline, only the number of marks. */
import { TriangleAlert } from 'lucide-react';
import { useRun } from '../../base/backend/run-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { openNextMark } from './mark-store.ts';
import { headlineOf } from './mark.ts';
import { usePaths } from './use-paths.ts';
import { withCode } from './Words.tsx';
import styles from './MarkHeadline.module.css';

export function MarkHeadline({ hasOtherRun }: { readonly hasOtherRun: boolean }) {
  const { marks } = usePaths();
  const hasRun = useRun(({ invocation }) => invocation !== undefined) || hasOtherRun;
  const [first] = marks;
  if (first === undefined) return null;
  const [whole, [effect]] = [headlineOf(first), first.headline];
  return (
    <div
      className={styles['headline']}
      role="status"
      aria-live="off"
      data-brief={hasRun}
      data-testid="marks"
    >
      {!hasRun && (
        <p title={whole.replaceAll('`', '')}>
          <span>{effect}</span>
          {withCode(whole.slice(effect.length))}
        </p>
      )}
      <Button data-mark onPress={() => openNextMark(marks)}>
        <TriangleAlert size={14} aria-hidden />
        {hasRun || marks.length > 1 ? countText(marks.length, 'mark') : 'Mend…'}
      </Button>
    </div>
  );
}
