/** The band above a past run: its time and version, later changes, and a link to the current version. */
import { History } from 'lucide-react';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { behindText } from '../../base/text/run-texts.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { CancelButton } from '../../base/run/result/CancelButton.tsx';
import { dagAddress } from '../../base/address/addresses.ts';
import { isOpen, shownStatus, useRun } from '../../base/backend/run-store.ts';
import { PinButton } from '../../inspect/runs/PinButton.tsx';
import { timeText } from '../../base/text/time-text.ts';
import { RunChanges } from './RunChanges.tsx';
import { type PastRun, versionsBehind } from '../../base/backend/past-run.ts';
import styles from './Past.module.css';

const closeChanges = () => changeQuery({ changes: undefined });

export function PastBand({ run }: { readonly run: PastRun }) {
  const backend = useBackend();
  const mayChange = useMayChange();
  const { invocation, dag, startedAt, ranAs, deleted = false, isDraft = false } = run.record;
  const { changes } = useAddressQuery();
  const mayCancel = isOpen(useRun(shownStatus));
  const behind = versionsBehind(run);
  const isBesideDraft = mayChange && dag !== undefined && behind === 0 && !deleted && !isDraft;
  return (
    <section className={styles['band']} aria-label="This run" data-region>
      <History size={16} aria-hidden />
      <p>
        <strong>As it ran at {timeText(startedAt, nowOf(backend))}</strong>
        {isDraft
          ? ' · a draft'
          : ` · version ${(run.program.dag ?? run.program.functions[0])?.version}`}
        {run.record.isDryRun === true && ' · wrote nothing'}
        {ranAs !== undefined && ` · then called ${ranAs}`}
        {deleted && ' · deleted since'}
        {isBesideDraft && ' · without your draft'}
        {' · read-only'}
      </p>
      {behind > 0 && (
        <Button size="small" data-testid="show-changes" onPress={() => changeQuery({ changes: 1 })}>
          {behindText(behind)}
        </Button>
      )}
      <span className={styles['end']}>
        {mayCancel && <CancelButton key={`cancel ${invocation}`} invocation={invocation} />}
        <PinButton key={invocation} run={run.record} />
        {!deleted && dag !== undefined && (
          <Link href={dagAddress(dag)}>{mayChange ? 'Edit' : 'View'} today’s version</Link>
        )}
      </span>
      <Dialog
        title="Changes since this run"
        isWide
        isOpen={changes !== undefined}
        onClose={closeChanges}
        actions={<Button onPress={closeChanges}>Close</Button>}
      >
        <RunChanges run={run} />
      </Dialog>
    </section>
  );
}
