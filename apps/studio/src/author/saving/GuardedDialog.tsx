/**
 * A dialog for a conditional write. On a conflict it shows the server's version and offers to overwrite it.
 */
import { type ApiResult, isConflict, type Seen } from '@stormglass/client';
import { useState } from 'react';
import { ActionDialog, type ActionDialogProps } from '../../base/ui/ActionDialog.tsx';
import { type Side, SideBySide } from '../../base/diff/SideBySide.tsx';

interface GuardedDialogProps<T> extends Omit<ActionDialogProps, 'perform'> {
  /** The version that the write expects. Read once, when the dialog opens. */
  readonly seen: Seen;
  readonly schema: { safeParse(current: unknown): { readonly data?: T } };
  readonly textOf: (current: T) => string;
  readonly mine: Side | undefined;
  /** Performs the write, or resolves to a message if local validation fails. */
  readonly perform: (seen: Seen) => Promise<ApiResult<unknown> | string>;
}

/** After this many conflicts the write accepts any version, or a busy key could never be edited. */
const CONFLICTS_MAX = 3;
const ANY_VERSION: Seen = {};

export function GuardedDialog<T extends NonNullable<Seen>>(props: GuardedDialogProps<T>) {
  const { seen, schema, textOf, mine, perform, action, children, ...dialog } = props;
  const [expected, setExpected] = useState(seen);
  const [theirs, setTheirs] = useState<Side>();
  const [conflicts, setConflicts] = useState(0);

  async function attempt(): Promise<string | undefined> {
    const response = await perform(expected);
    if (typeof response === 'string') return response;
    if (response.ok) return undefined;
    if (!isConflict(response)) return response.problem.detail;
    const current = schema.safeParse(response.problem['current']).data;
    const isBusy = current !== undefined && conflicts + 1 >= CONFLICTS_MAX;
    setConflicts(conflicts + 1);
    setExpected(isBusy ? ANY_VERSION : current);
    setTheirs(current && { title: 'On the server now', text: textOf(current) });
    if (isBusy) return 'It keeps changing. If you continue, whatever it holds by then is lost.';
    return `Somebody else ${current === undefined ? 'deleted' : 'changed'} it while you were ${dialog.variant === 'danger' ? 'deciding' : 'editing'}. Nothing was overwritten.`;
  }

  return (
    <ActionDialog
      {...dialog}
      action={conflicts === 0 ? action : `${action} anyway`}
      isWide={theirs !== undefined}
      perform={attempt}
    >
      {children}
      {theirs !== undefined && (
        <SideBySide sides={mine === undefined ? [theirs] : [theirs, mine]} />
      )}
    </ActionDialog>
  );
}
