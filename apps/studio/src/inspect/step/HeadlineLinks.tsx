/** The ways on from the headline: to the reason, to the run whose write was read, and to a repair. */
import type { Moment, Timeline } from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { useState } from 'react';
import { Button } from '../../base/ui/Button.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { gotText } from './code/operations.ts';
import { shownValuesOf } from './panel/shown-values.ts';
import { isConflict } from './scene.ts';
import { lastOf, type Stop } from './two-runs.ts';
import type { SteppedRun } from './use-stepped-run.ts';
import type { TwoRuns } from './use-two-runs.ts';
import { decidingLineOf } from '../../base/step-picture/read-rule.ts';
import { hasDecidingLine, isRuled } from './session/session-at.ts';

/** Between two runs, what a run writes follows from what it got. So that read is what needs a reason. */
export function explainedOf(head: Moment, past: readonly Stop[]): Moment {
  const side = past.at(-1)?.side;
  return (side && lastOf(past, side, 'cache.read', head.key)) ?? head;
}

interface HeadlineLinksProps {
  readonly timeline: Timeline;
  readonly explained: Moment;
  readonly letter: string | undefined;
  readonly isRuleOpen: boolean;
  readonly isPanelOpen: boolean;
  readonly onRule: () => void;
  readonly onPanel: () => void;
  /** Absent while another run stands beside this one. */
  readonly onBeside: ((run: string) => void) | undefined;
}

export function HeadlineLinks(props: HeadlineLinksProps) {
  const { timeline, explained, letter, isRuleOpen, isPanelOpen, onRule, onPanel, onBeside } = props;
  const { record } = explained;
  const isRead = record.kind === 'cache.read';
  const hasLine = hasDecidingLine(timeline, explained);
  const question = isRead
    ? `Why did ${letter ?? 'it'} get ${gotText(record) ?? 'this'}?`
    : isConflict(timeline, explained) || hasLine
      ? 'Why?'
      : 'Details';
  const [writer] = (isRead ? shownValuesOf(timeline, explained) : []).flatMap(({ write }) =>
    write?.isOwn === false && 'invocation' in write.record ? (write.record.invocation ?? []) : [],
  );
  return (
    <>
      <span>
        <Button
          variant="link"
          aria-expanded={hasLine ? isRuleOpen : isPanelOpen}
          preventFocusOnPress
          onPress={hasLine ? onRule : onPanel}
          data-testid="step-why"
        >
          {' '}
          {question}{' '}
        </Button>{' '}
      </span>
      {hasLine && isRuleOpen && (
        <span>
          {isRuled(record) && `Line ${decidingLineOf(record)} decided. `}
          <Button
            variant="link"
            aria-expanded={isPanelOpen}
            preventFocusOnPress
            onPress={onPanel}
            data-testid="step-more"
          >
            More
          </Button>
        </span>
      )}
      {writer !== undefined && onBeside !== undefined && (
        <span>
          <Button variant="link" onPress={() => onBeside(writer)}>
            Show its writer beside it
          </Button>
        </span>
      )}
    </>
  );
}

const RepairDialog = lazyComponent(
  async () => (await import('../live/repair/RepairDialog.tsx')).RepairDialog,
);

/** Offers the repairs that Live has beside its picture. */
export function RepairButton({ run, two }: { readonly run: SteppedRun; readonly two: TwoRuns }) {
  const [isOpen, setOpen] = useState(false);
  const { record } = lastOf(two.stops, two.sides[1], 'cache.write', undefined) ?? {};
  if (run.status === undefined || record?.kind !== 'cache.write') return null;
  return (
    <>
      <Button variant="primary" size="large" onPress={() => setOpen(true)}>
        Repair it
      </Button>
      <Suspense>
        {isOpen && (
          <RepairDialog
            run={run.status}
            lostKey={record.key}
            node={topNodeOf(record.node ?? '')}
            onClose={() => setOpen(false)}
          />
        )}
      </Suspense>
    </>
  );
}
