/** Moves waiting runs to the newest code. A dry run first tells which of them fit. */
import { moveInvocations } from '@stormglass/client';
import type { MoveBody } from '@stormglass/contract';
import { useState } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { reloadQueries, useRequest } from '../../backend/queries.ts';
import { countText } from '../../text/format-amount.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Field } from '../../ui/Field.tsx';
import { Notice } from '../../ui/Notice.tsx';

interface Props {
  readonly runs: Pick<MoveBody, 'dag' | 'ids'>;
  readonly onClose: () => void;
}

const REASONS_SHOWN_MAX = 5;

/** From `review=approve, old=`. An entry without its sign is still being typed. */
const renamedOf = (text: string): NonNullable<MoveBody['renamed']> =>
  Object.fromEntries(
    text.split(',').flatMap((entry) => {
      const [from = '', to] = entry.split('=').map((part) => part.trim());
      return from === '' || to === undefined ? [] : [[from, to || null]];
    }),
  );

export function MoveDialog({ runs, onClose }: Props) {
  const backend = useBackend();
  const [text, setText] = useState('');
  const body = { ...runs, renamed: renamedOf(text) };
  const { value: tried, problem } = useRequest(['move', body], () =>
    moveInvocations(backend, { ...body, dryRun: true }),
  );
  const reasons = [...Map.groupBy(tried?.unfit ?? [], ({ detail }) => detail)];
  async function perform(): Promise<string | undefined> {
    const answer = await moveInvocations(backend, body);
    await reloadQueries(backend);
    if (!answer.ok) return answer.problem.detail;
    const { moved, unfit } = answer.value;
    if (moved.length === 0) return 'No run was moved.';
    return unfit.length > (tried?.unfit.length ?? 0)
      ? `${countText(moved.length, 'run')} moved, but ${countText(unfit.length, 'run')} did not fit.`
      : undefined;
  }
  return (
    <ActionDialog
      title="Move to the newest code?"
      action="Move"
      perform={perform}
      onClose={onClose}
    >
      <p>
        A moved run continues with the newest DAG and functions. It keeps its links, its deadlines
        and its keys.
      </p>
      <p role="status">
        <strong>
          {tried
            ? `${countText(tried.moved.length, 'run fits', 'runs fit')}.`
            : (problem?.detail ?? 'Trying…')}
        </strong>
      </p>
      {reasons.slice(0, REASONS_SHOWN_MAX).map(([detail, { length }]) => (
        <Notice key={detail} tone="warning">
          {countText(length, 'run does', 'runs do')} not fit. {detail}
        </Notice>
      ))}
      {reasons.length > REASONS_SHOWN_MAX && (
        <p>There are {countText(reasons.length - REASONS_SHOWN_MAX, 'further reason')}.</p>
      )}
      <Field
        label="Renamed nodes"
        isMono
        placeholder="review=approve"
        hint="OLD=NEW for each, with commas between them. OLD= says that a node is gone."
        value={text}
        onChange={setText}
      />
    </ActionDialog>
  );
}
