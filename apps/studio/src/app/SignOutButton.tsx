/** Only for whoever came in with a cookie. */
import { LogOut } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { personStore } from '../api/person-store.ts';
import { signOut } from '../api/sign-in.ts';
import { Button, IconButton } from '../design/primitives/Button.tsx';
import { Dialog } from '../design/primitives/Dialog.tsx';

export function SignOutButton() {
  const hasCookie = useStore(personStore, ({ person }) => typeof person?.until === 'string');
  const [refusal, setRefusal] = useState<string>();
  if (!hasCookie) return null;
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
