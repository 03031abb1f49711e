/** Asks somebody whose secret is right for a name, and the owner also for that of the class. */
import type { PersonDetail, Problem, SignInPreview } from '@stormglass/contract';
import { Lock, Users } from 'lucide-react';
import { useState } from 'react';
import { usePageTitle } from '../ui/use-page-title.ts';
import { EntryForm } from './EntryForm.tsx';
import { useRefusal } from './refusal.ts';
import { nameClass, signIn } from './sign-in.ts';

function greeting({ role, by, people }: SignInPreview): string {
  if (role === 'owner') return 'This link makes you the owner.';
  if (people === 0) return `${by} invites you to`;
  return `${by} and ${people} ${people === 1 ? 'other' : 'others'} wait for you in`;
}

interface WelcomeProps {
  readonly secret: string;
  readonly preview: SignInPreview;
  readonly onSignedIn: (me: PersonDetail) => Promise<unknown>;
  /** Called if the secret has stopped working since the preview, so that only another one helps. */
  readonly onSecretEnded: (problem: Problem) => void;
}

export function Welcome({ secret, preview, onSignedIn, onSecretEnded }: WelcomeProps) {
  const isOwner = preview.role === 'owner';
  const heading = isOwner ? 'Open your class' : preview.title || 'the class';
  const [name, setName] = useState(preview.name ?? '');
  const [title, setTitle] = useState(preview.title ?? '');
  const [problem, setProblem] = useState<Problem>();
  const [isIn, setIn] = useState(false);
  const refusal = useRefusal(problem);
  usePageTitle(isOwner ? heading : `Join ${heading}`);
  async function submit() {
    // A second press while the next page loads would take a second place.
    if (isIn) return;
    const me = await signIn(secret, name.trim());
    if (!me.ok && ['invitation-over', 'wrong-secret'].includes(me.problem.type))
      return onSecretEnded(me.problem);
    setProblem(me.ok ? undefined : me.problem);
    if (!me.ok) return;
    setIn(true);
    if (isOwner && title.trim() !== '') await nameClass(title);
    await onSignedIn(me.value);
  }
  return (
    <main>
      <p>{greeting(preview)}</p>
      <h1>{heading}</h1>
      <EntryForm
        label="What shall we call you?"
        hint={
          isOwner || preview.isOwnName
            ? 'Your class sees this name.'
            : 'A made-up name is fine. We have picked a bird.'
        }
        action={isIn ? 'One moment…' : isOwner ? 'Open the class' : 'Join'}
        // A phone's keyboard would cover the button.
        autoFocus={!matchMedia('(pointer: coarse)').matches}
        maxLength={100}
        value={name}
        refusal={refusal}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => setName(event.currentTarget.value)}
        onSubmit={submit}
      >
        {isOwner && (
          <label>
            What is the class called?
            <input
              maxLength={100}
              value={title}
              onChange={(event) => setTitle(event.currentTarget.value)}
            />
          </label>
        )}
      </EntryForm>
      {!isOwner && (
        <ul>
          <li>
            <Users size={20} aria-hidden />
            No account, no mail address. People in this class see your name.
          </li>
          <li>
            <Lock size={20} aria-hidden />
            Everything stays on {preview.by}'s machine, and goes when the class is closed.
          </li>
        </ul>
      )}
    </main>
  );
}
