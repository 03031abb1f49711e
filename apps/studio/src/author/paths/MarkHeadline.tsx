/** The button beside the headline that leads to the open marks. */
import { TriangleAlert } from 'lucide-react';
import { useRun } from '../../base/backend/run-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { useFaults } from '../drawing/use-faults.ts';
import { openNextMark } from './mark-store.ts';
import { usePaths } from './use-paths.ts';
import styles from './MarkHeadline.module.css';

export function MarkHeadline({ hasOtherRun }: { readonly hasOtherRun: boolean }) {
  const { marks } = usePaths();
  const hasRun = useRun(({ invocation }) => invocation !== undefined) || hasOtherRun;
  const isInHeadline = useFaults().length === 0 && !hasRun;
  if (marks.length === 0) return null;
  return (
    <div className={styles['marks']} data-testid="marks">
      <Button data-mark onPress={() => openNextMark(marks)}>
        <TriangleAlert size={14} aria-hidden />
        {isInHeadline && marks.length === 1 ? 'Fix…' : countText(marks.length, 'mark')}
      </Button>
    </div>
  );
}
