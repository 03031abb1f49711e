/** The button beside the headline that leads to the open warnings. */
import { TriangleAlert } from 'lucide-react';
import { useRun } from '../../base/backend/run-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { useFaults } from '../drawing/use-faults.ts';
import { isOpenWarning } from './find-problems.ts';
import { showNextWarning } from './show-problem.ts';
import { useProblems } from './use-problems.ts';
import styles from './MarkHeadline.module.css';

export function MarkHeadline({ hasOtherRun }: { readonly hasOtherRun: boolean }) {
  const marks = useProblems().filter(isOpenWarning);
  const hasRun = useRun(({ invocation }) => invocation !== undefined) || hasOtherRun;
  const isInHeadline = useFaults().length === 0 && !hasRun;
  // The headline has its own button for a block's warning.
  const [first, second] = marks;
  if (first === undefined || (isInHeadline && second === undefined && first.mark === undefined))
    return null;
  return (
    <div className={styles['marks']} data-testid="marks">
      <Button data-mark onPress={() => showNextWarning(marks)}>
        <TriangleAlert size={14} aria-hidden />
        {isInHeadline && marks.length === 1 ? 'Fix…' : countText(marks.length, 'mark')}
      </Button>
    </div>
  );
}
