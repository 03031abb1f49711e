/** Says whether the replay of a recorded run matched it and, if not, where it went another way. */
import { scheduleLines } from '@stormglass/contract/lab';
import { useStore } from 'zustand';
import { countText } from '../../../base/text/format-amount.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { changeExperiment, changeView, dismissReport, labStore } from '../lab-store.ts';
import type { ReplayReport } from '../replay-report.ts';
import styles from '../../../inspect/step/Step.module.css';

function pairSentence(report: Extract<ReplayReport, { kind: 'pair' }>): string {
  const { key, other, isReproduced, hasStandIns } = report;
  const values = hasStandIns
    ? 'Today’s values stand in for those that the server no longer has.'
    : 'They begin with the values that they read then.';
  const outcome = isReproduced
    ? `As in the recording, the first misses the write of ${key} by ${other}.`
    : `Here the first does not miss a write of ${key} by ${other}: they may depend on time, chance or other runs.`;
  return `Both runs, each on a worker of its own. ${values} ${outcome}`;
}

function sentenceOf(report: ReplayReport): string {
  if (report.kind === 'pair') return pairSentence(report);
  if (report.kind === 'unrecorded')
    return `This run cannot be replayed. ${report.reason} The Lab has its program and inputs, with today’s data.`;
  const { reads, sameReads, divergence, omittedAttempts } = report;
  const scope =
    omittedAttempts === 0
      ? ''
      : `This is attempt ${omittedAttempts + 1} alone: the Lab could not repeat why the run restarted. `;
  if (divergence !== undefined)
    return `${scope}Step ${divergence.step} went another way than in the recording: ${divergence.reason}`;
  const proof =
    reads === 0
      ? 'It read no key.'
      : `The same version at ${sameReads} of ${countText(reads, 'read')}.`;
  return `${scope}The run replayed as recorded. ${proof}`;
}

/** The recorded steps after a difference no longer mean anything, so the replayed way ends there. */
function goOnFrom(step: number): void {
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
        <Button size="small" onPress={() => goOnFrom(divergence.step)}>
          Go on from here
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
        {sentenceOf(report)}
      </Notice>
    </div>
  );
}
