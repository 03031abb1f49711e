/** The buttons that end an invitation and close the class, each with its confirmation. */
import type { InvitationDetail } from '@stormglass/contract';
import { useState } from 'react';
import { saveFile } from '../../ui/save-file.ts';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { call } from '../api.ts';
import { FormModal } from '../FormModal.tsx';
import { change } from './invite-store.ts';

/** Exporting or deleting 200 spaces can take a minute. */
const WHOLE_CLASS_TIMEOUT_MS = 600_000;

interface EndInvitationProps {
  readonly invitation: InvitationDetail;
  readonly onEnding: () => void;
}

export function EndInvitation({ invitation: { id, people }, onEnding }: EndInvitationProps) {
  const [isAsking, setAsking] = useState(false);
  const ask = () => {
    onEnding();
    setAsking(true);
  };
  return (
    <>
      <TouchButton variant="plain" data-danger onClick={ask}>
        End this invitation
      </TouchButton>
      {isAsking && (
        <FormModal
          title="End this invitation?"
          action="End it"
          onSubmit={(field) =>
            change('DELETE', `/invitations/${id}${field('people') && '?people=true'}`)
          }
          onClose={() => setAsking(false)}
        >
          <p>Nobody else can come in with it.</p>
          {people > 0 && (
            <label>
              <input type="checkbox" name="people" />
              Also ask those who came with it to leave ({people})
            </label>
          )}
        </FormModal>
      )}
    </>
  );
}

export function CloseClass({ onClosed }: { readonly onClosed: () => void }) {
  const [isAsking, setAsking] = useState(false);
  const [note, setNote] = useState('');
  async function saveExport() {
    setNote('Preparing the export…');
    const response = await call<Blob>('GET', '/class/export', undefined, WHOLE_CLASS_TIMEOUT_MS);
    const name = `class-${new Date().toISOString().slice(0, 10)}.json`;
    if (response.ok) saveFile(name, response.value, 'application/json');
    setNote(response.ok ? `Look for ${name} in your downloads.` : response.problem.detail);
  }
  async function close() {
    setNote('Closing the class. With many spaces this takes a minute.');
    const response = await call('DELETE', '/class', undefined, WHOLE_CLASS_TIMEOUT_MS);
    setNote('');
    if (response.ok) onClosed();
    return response;
  }
  return (
    <>
      <TouchButton variant="plain" data-danger onClick={() => setAsking(true)}>
        Close the class
      </TouchButton>
      {isAsking && (
        <FormModal
          title="Close the class?"
          action="Delete and close"
          onSubmit={close}
          onClose={() => setAsking(false)}
        >
          <p>
            This deletes all people, answers and solutions, and everything in their spaces and the
            class space. It cannot be undone. The space <code>main</code> stays.
          </p>
          <TouchButton onClick={() => saveExport()}>Save the export first</TouchButton>
          <p role="status">{note}</p>
        </FormModal>
      )}
    </>
  );
}
