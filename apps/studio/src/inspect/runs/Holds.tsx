/** The holds of a space with the work that is due, and the button that begins one. */
import { deleteHold, type HoldTarget, putHold } from '@stormglass/client';
import type { HoldDetail } from '@stormglass/contract';
import { useState } from 'react';
import type { Subject } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, reloadQueries } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { heldText, useHolds } from '../../base/page/use-holds.ts';
import { countText } from '../../base/text/format-amount.ts';
import { timeText } from '../../base/text/time-text.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';

interface Props {
  /** Without one, the whole space. */
  readonly subject?: Subject | undefined;
}

const isOn = (hold: HoldDetail, subject: Subject | undefined): boolean =>
  subject === undefined ? hold.all === true : hold[subject.kind] === subject.name;

function dueText({ due: { runs, waits, schedules } }: HoldDetail): string {
  const parts = [
    runs > 0 && countText(runs, 'run'),
    waits > 0 && countText(waits, 'wait'),
    schedules > 0 && countText(schedules, 'schedule'),
  ].filter((part) => part !== false);
  return parts.length === 0 ? 'Nothing is due.' : `Due: ${parts.join(', ')}.`;
}

function useChange(change: typeof putHold | typeof deleteHold, target: HoldTarget) {
  const backend = useBackend();
  return async (): Promise<string | undefined> => {
    const answer = await change(backend, target);
    await reloadQueries(backend);
    return answer.ok ? undefined : answer.problem.detail;
  };
}

export function HoldButton({ subject }: Props) {
  const [isAsking, setAsking] = useState(false);
  const target = subject === undefined ? { all: true } : { [subject.kind]: subject.name };
  const perform = useChange(putHold, target);
  const isOnHold = useHolds().some((hold) => isOn(hold, subject));
  if (!useShowsActions() || isOnHold) return null;
  return (
    <>
      <Button needs="operate" onPress={() => setAsking(true)}>
        Hold…
      </Button>
      {isAsking && (
        <ActionDialog
          title={`Put ${subject === undefined ? 'everything' : heldText({ [subject.kind]: subject.name })} on hold?`}
          action="Hold"
          perform={perform}
          onClose={() => setAsking(false)}
        >
          <p>
            No run begins or continues until you end the hold. Accepted runs and answers are kept,
            and no wait times out. Callers who wait for a result get 503.
          </p>
        </ActionDialog>
      )}
    </>
  );
}

function HoldNotice({ hold }: { readonly hold: HoldDetail }) {
  const now = nowOf(useBackend());
  const showsActions = useShowsActions();
  const [isAsking, setAsking] = useState(false);
  const perform = useChange(deleteHold, hold);
  return (
    <Notice
      tone="warning"
      data-testid="hold"
      actions={
        showsActions && (
          <Button needs="operate" onPress={() => setAsking(true)}>
            End the hold…
          </Button>
        )
      }
    >
      <strong>{heldText(hold)}</strong> is on hold since {timeText(hold.since, now)}.{' '}
      {dueText(hold)} {hold.warning}
      {isAsking && (
        <ActionDialog
          title="End the hold?"
          action="End the hold"
          perform={perform}
          onClose={() => setAsking(false)}
        >
          <p>
            {dueText(hold)} The work that is due continues immediately, and sends its requests.
            Waits whose time has passed time out.
          </p>
        </ActionDialog>
      )}
    </Notice>
  );
}

/** With a `subject`, only the holds that stop it. */
export const Holds = ({ subject }: Props) =>
  useHolds(POLL_INTERVAL_MS)
    .filter((hold) => subject === undefined || hold.all === true || isOn(hold, subject))
    .map((hold) => <HoldNotice key={heldText(hold)} hold={hold} />);
