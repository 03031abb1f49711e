/** Signs out, or says why that did not work. */
import { signOut } from '@stormglass/client';
import { LogOut } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { Button, IconButton } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';

export function SignOutButton() {
  const backend = useBackend();
  const [refusal, setRefusal] = useState<string>();
  const close = () => setRefusal(undefined);
  async function leave() {
    const response = await signOut(backend);
    if (response.ok) backend.auth.setState({ status: 'signed-out' });
    else if (response.problem.type !== 'unauthorized') setRefusal(response.problem.detail);
  }
  return (
    <>
      <IconButton label="Sign out" onPress={() => leave()}>
        <LogOut size={16} aria-hidden />
      </IconButton>
      <Dialog
        title="You are still signed in"
        isOpen={refusal !== undefined}
        onClose={close}
        actions={<Button onPress={close}>Close</Button>}
      >
        {refusal}
      </Dialog>
    </>
  );
}
