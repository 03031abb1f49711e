/** Editing and deleting a key. */
import type { Key, KeyDetail } from '@stormglass/core';
import { useState } from 'react';
import { deleteKey } from '../api/keys.ts';
import { askAgain } from '../api/use-answer.ts';
import { ActionDialog } from '../design/primitives/ActionDialog.tsx';
import { Button } from '../design/primitives/Button.tsx';
import { WriteKey } from './WriteKey.tsx';

export function KeyActions({
  name,
  detail,
}: {
  readonly name: Key;
  readonly detail: KeyDetail | undefined;
}) {
  const [dialog, setDialog] = useState<'write' | 'delete'>();
  const close = () => setDialog(undefined);
  async function remove() {
    const answer = await deleteKey(name);
    await askAgain();
    return answer.ok ? undefined : answer.problem.detail;
  }
  return (
    <>
      <Button
        data-testid="edit-key"
        isDisabled={detail !== undefined && detail.kind !== 'register'}
        onPress={() => setDialog('write')}
      >
        {detail === undefined ? 'Write a value' : 'Edit'}
      </Button>
      {detail !== undefined && (
        <Button variant="danger" data-testid="delete-key" onPress={() => setDialog('delete')}>
          Delete
        </Button>
      )}
      {dialog === 'write' && <WriteKey name={name} detail={detail} onClose={close} />}
      {dialog === 'delete' && (
        <ActionDialog
          title={`Delete ${name}?`}
          action="Delete key"
          variant="danger"
          perform={remove}
          onClose={close}
        >
          <p>
            Functions will find it absent. Its past stays on this page, long values only in part.
          </p>
        </ActionDialog>
      )}
    </>
  );
}
