/** Forgets keys and runs, after a dry run has said how many. */
import { forget } from '@stormglass/client';
import type { ForgetBody, Forgotten } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries } from '../backend/queries.ts';
import { useAuth } from '../backend/use-rights.ts';
import { countText } from '../text/format-amount.ts';
import { ActionDialog } from '../ui/ActionDialog.tsx';
import { Button } from '../ui/Button.tsx';
import { Notice } from '../ui/Notice.tsx';
import styles from './Forget.module.css';

const NAMED_MAX = 5;

const CHOICES = [
  [true, 'Keep the runs that only share a starter'],
  [false, 'Forget those runs too'],
] as const;

type Group = NonNullable<Forgotten['gone']>[number];

const byReason = <One extends Group>(groups: readonly One[] = []) => [
  ...Map.groupBy(groups, ({ reason }) => reason),
];

const sentenceOf = (groups: readonly Group[]): string =>
  `${groups[0]?.because}: ${groups.map(({ name, count }) => `${count.toLocaleString('en')} of ${name}`).join(', ')}.`;

function Kept({ groups }: { readonly groups: NonNullable<Forgotten['kept']> }) {
  const ids = groups.flatMap(({ invocations }) => invocations);
  return (
    <Notice tone="warning">
      <strong>{countText(ids.length, 'run stays', 'runs stay')}.</strong> Runs that{' '}
      {sentenceOf(groups)} {groups[0]?.remedy}
      <span className={styles['ids']}>
        {ids.slice(0, NAMED_MAX).join(', ')}
        {ids.length > NAMED_MAX && ', …'}
      </span>
    </Notice>
  );
}

function Counts({
  counted: { keys, invocations, gone, kept, warnings = [] },
}: {
  readonly counted: Forgotten;
}) {
  return (
    <>
      <p role="status">
        <strong>
          {countText(keys, 'key')} and {countText(invocations, 'run')}
        </strong>{' '}
        are removed from the store, the history and all later backups. This cannot be undone.
      </p>
      {gone !== undefined && (
        <ul className={styles['gone']}>
          {byReason(gone).map(([reason, groups]) => (
            <li key={reason}>Runs that {sentenceOf(groups)}</li>
          ))}
        </ul>
      )}
      {byReason(kept).map(([reason, groups]) => (
        <Kept key={reason} groups={groups} />
      ))}
      {warnings.map((warning) => (
        <Notice key={warning} tone="warning">
          {warning}
        </Notice>
      ))}
    </>
  );
}

interface ForgetDialogProps {
  /** Completes "Forget …?". */
  readonly what: string;
  /** Only its first value counts. */
  readonly body: ForgetBody;
  readonly onClose: () => void;
}

export function ForgetDialog({ what, body: given, onClose }: ForgetDialogProps) {
  const backend = useBackend();
  const [body, setBody] = useState(given);
  const [counted, setCounted] = useState<Forgotten | string>();
  // Not a query, which would be repeated: counting reads the whole history.
  useEffect(() => {
    void forget(backend, { ...body, dryRun: true }).then((response) =>
      setCounted(response.ok ? response.value : response.problem.detail),
    );
  }, [backend, body]);
  const hasShared =
    typeof counted === 'object' && counted.gone?.some(({ reason }) => reason === 'shared-starter');
  async function perform() {
    if (counted === undefined) return 'Wait until the keys and runs are counted.';
    if (hasShared === true && body.own === undefined)
      return 'Choose what becomes of the runs that only share a starter.';
    const response = await forget(backend, body);
    await reloadQueries(backend);
    return response.ok ? undefined : response.problem.detail;
  }
  return (
    <ActionDialog
      title={`Forget ${what}?`}
      action="Forget"
      variant="danger"
      perform={perform}
      onClose={onClose}
    >
      <p>
        Forgetting a key also removes its history and the runs that touched it. Forgetting a run
        also removes its retries, its handler and the runs that it started.
      </p>
      {(hasShared === true || body.own !== undefined) &&
        CHOICES.map(([own, label]) => (
          <label key={label} className={styles['option']}>
            <input
              type="radio"
              name="own"
              checked={body.own === own}
              disabled={counted === undefined}
              onChange={() => {
                setCounted(undefined);
                setBody({ ...body, own });
              }}
            />
            {label}
          </label>
        ))}
      {counted === undefined && <p role="status">Counting…</p>}
      {typeof counted === 'string' && <Notice tone="danger">{counted}</Notice>}
      {typeof counted === 'object' && <Counts counted={counted} />}
    </ActionDialog>
  );
}

export function ForgetButton({
  variant,
  ...props
}: Omit<ForgetDialogProps, 'onClose'> & { readonly variant?: 'link' }) {
  const [isOpen, setOpen] = useState(false);
  // Nobody in a class sees it. A named token sees it disabled.
  if (!useAuth(({ person }) => person?.space === 'main')) return null;
  return (
    <>
      <Button variant={variant} needs="owner" data-testid="forget" onPress={() => setOpen(true)}>
        Forget…
      </Button>
      {isOpen && <ForgetDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
