/** The button that opens the dialog of Send traffic. Absent for those who may not run anything. */
import { Activity } from 'lucide-react';
import { type ComponentProps, type ReactNode, useState } from 'react';
import { useShowsActions } from '../backend/use-rights.ts';
import { Button } from '../ui/Button.tsx';
import { Suspense } from '../ui/Suspense.tsx';
import type { TrafficTarget } from './TrafficDialog.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';

export const TrafficDialog = lazyComponent(
  async () => (await import('./TrafficDialog.tsx')).TrafficDialog,
);

interface SendTrafficProps extends TrafficTarget {
  readonly variant?: ComponentProps<typeof Button>['variant'];
  /** Replaces the button's words. */
  readonly children?: ReactNode;
}

export function SendTraffic({ variant, children = 'Send traffic', ...props }: SendTrafficProps) {
  const [isOpen, setOpen] = useState(false);
  if (!useShowsActions()) return null;
  return (
    <>
      <Button
        variant={variant}
        needs="operate"
        data-testid="send-traffic"
        onPress={() => setOpen(true)}
      >
        <Activity size={16} aria-hidden />
        {children}
      </Button>
      <Suspense>{isOpen && <TrafficDialog {...props} onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}
