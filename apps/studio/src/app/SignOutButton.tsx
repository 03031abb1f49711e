/** Signs out, or says why that did not work. */
import { LogOut } from 'lucide-react';
import { useState } from 'react';
import { signOut } from '../api/sign-in.ts';
import { Button, IconButton } from '../design/primitives/Button.tsx';
import { Dialog } from '../design/primitives/Dialog.tsx';

export function SignOutButton() {
  const [refusal, setRefusal] = useState<string>();
  const close = () => setRefusal(undefined);
  async function leave() {
    const answer = await signOut();
    if (!answer.ok && answer.problem.type !== 'unauthorized') setRefusal(answer.problem.detail);
  }
  return (
    <>
      <IconButton label="Sign out" onPress={() => void leave()}>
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
