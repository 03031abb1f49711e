/** Says whether the replay of a recorded run matched it and, if not, where it went another way. */
import { scheduleLines } from '@stormglass/contract/lab';
import { useStore } from 'zustand';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { changeExperiment, changeView, dismissReport, labStore } from '../lab-store.ts';
import { replayText } from './replay-text.ts';
import styles from '../../../inspect/step/Step.module.css';

/** The recorded steps after a difference no longer mean anything, so the replayed interleaving ends there. */
function continueFrom(step: number): void {
  const lines = scheduleLines(labStore.getState().open?.ways[0]?.schedule ?? '');
  changeExperiment({ schedule: lines.slice(0, step).join('\n') });
  changeView({ step });
}

export function ReplayNotice() {
  const report = useStore(labStore, ({ open }) =>
    open?.wayIndex === 0 ? open.origin.report : undefined,
  );
  if (report === undefined) return null;
  const divergence = report.kind === 'replayed' ? report.divergence : undefined;
  const isExact =
    report.kind === 'pair'
      ? report.isReproduced && !report.hasStandIns
      : report.kind === 'replayed' && divergence === undefined && report.omittedAttempts === 0;
  const actions = (
    <>
      {divergence !== undefined && (
        <Button size="small" onPress={() => continueFrom(divergence.step)}>
          Continue from here
        </Button>
      )}
      <Button size="small" variant="plain" onPress={dismissReport}>
        Dismiss
      </Button>
    </>
  );
  return (
    <div className={styles['notices']}>
      <Notice tone={isExact ? 'info' : 'warning'} actions={actions} data-testid="replay-report">
        {replayText(report)}
      </Notice>
    </div>
  );
}
