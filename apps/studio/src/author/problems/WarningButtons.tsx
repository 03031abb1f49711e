/** The buttons of a warning: its fixes, and the one that dismisses it or brings it back. */
import { performGesture } from '../../base/document/document-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import type { Fix } from '../drawing/finding.ts';
import type { Problem } from './find-problems.ts';

interface WarningButtonsProps {
  readonly warning: Problem;
  readonly onFix: (fix: Fix) => void;
  readonly onToggled?: () => void;
}

export function WarningButtons({ warning, onFix, onToggled }: WarningButtonsProps) {
  const { card, intent, isDismissed = false, fixes = [], dismissal = 'That is intended' } = warning;
  function toggle() {
    if (intent === undefined) return;
    performGesture(`${isDismissed ? 'Restore' : 'Dismiss'} the warning of ${card}`, {
      type: 'set-intent',
      ...intent,
      isIntended: !isDismissed,
    });
    onToggled?.();
  }
  return (
    <>
      {!isDismissed &&
        fixes.map((fix, at) => (
          <Button
            key={fix.label}
            size="small"
            variant={at === 0 ? 'primary' : 'outline'}
            onPress={() => onFix(fix)}
          >
            {fix.label}
          </Button>
        ))}
      {intent !== undefined && (
        <Button size="small" onPress={toggle}>
          {isDismissed ? 'Warn again' : dismissal}
        </Button>
      )}
    </>
  );
}
