/** Editing and deleting a key. */
import { deleteKey, ifUnchanged, orAbsent, type Seen } from '@stormglass/client';
import { keyDetail, type KeyDetail } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { ForgetButton } from '../../base/page/Forget.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { WriteKey } from './WriteKey.tsx';
import { GuardedDialog } from '../../author/saving/GuardedDialog.tsx';
import { valueText } from './value-text.ts';

export function KeyActions({
  name,
  detail,
}: {
  readonly name: Key;
  readonly detail: KeyDetail | undefined;
}) {
  const backend = useBackend();
  const showsActions = useShowsActions();
  const [isWriting, setWriting] = useState(false);
  const [deleting, setDeleting] = useState<KeyDetail>();
  async function remove(seen: Seen) {
    const response = await deleteKey(backend, name, ifUnchanged(seen)).then(orAbsent);
    await reloadQueries(backend);
    return response;
  }
  if (!showsActions) return null;
  return (
    <>
      <Button
        needs="deploy"
        data-testid="edit-key"
        isDisabled={detail !== undefined && detail.kind !== 'register'}
        onPress={() => setWriting(true)}
      >
        {detail === undefined ? 'Write a value' : 'Edit'}
      </Button>
      {detail !== undefined && (
        <Button
          variant="danger"
          needs="deploy"
          data-testid="delete-key"
          onPress={() => setDeleting(detail)}
        >
          Delete
        </Button>
      )}
      <ForgetButton what={name} body={{ keys: [name] }} />
      {isWriting && <WriteKey name={name} detail={detail} onClose={() => setWriting(false)} />}
      {deleting !== undefined && (
        <GuardedDialog
          title={`Delete ${name}?`}
          action="Delete key"
          variant="danger"
          seen={deleting}
          schema={keyDetail}
          textOf={valueText}
          mine={{ title: 'As you saw it', text: valueText(deleting) }}
          perform={remove}
          onClose={() => setDeleting(undefined)}
        >
          <p>
            Functions will find it absent. Its history stays on this page, but long values are
            truncated.
          </p>
        </GuardedDialog>
      )}
    </>
  );
}
