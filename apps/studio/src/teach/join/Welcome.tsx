/** Asks somebody whose secret is right for a name, and the owner also for that of the class. */
import type { PersonDetail, Problem, SignInPreview } from '@stormglass/contract';
import { Lock, Users } from 'lucide-react';
import { useState } from 'react';
import { TouchButton } from '../../base/ui/TouchButton.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { EntryForm } from './EntryForm.tsx';
import { useRefusal } from './refusal.ts';
import { nameClass, signIn } from './sign-in.ts';

function greeting({ role, by, people, isPersonal }: SignInPreview): string {
  if (isPersonal === true) return 'Welcome back to';
  if (role === 'owner') return 'This link makes you the owner.';
  if (people === 0) return `${by} invites you to`;
  return `${by} and ${people} ${people === 1 ? 'other' : 'others'} wait for you in`;
}

const hasSecretEnded = ({ type, isPersonal }: Problem): boolean =>
  ['invitation-over', 'wrong-secret'].includes(type) && isPersonal !== true;

interface WelcomeProps {
  readonly secret: string;
  /** Empty unless the person came with one. */
  readonly personalLink: string;
  readonly preview: SignInPreview;
  readonly onSignedIn: (me: PersonDetail) => Promise<unknown>;
  /** Called if the secret has stopped working since the preview, so that only another one helps. */
  readonly onSecretEnded: (problem: Problem) => void;
}

export function Welcome({
  secret,
  personalLink,
  preview,
  onSignedIn,
  onSecretEnded,
}: WelcomeProps) {
  const isOwner = preview.role === 'owner';
  const heading = isOwner ? 'Open your class' : preview.title || 'the class';
  const [name, setName] = useState(preview.name ?? '');
  const [title, setTitle] = useState(preview.title ?? '');
  /** Present while the form asks for a personal link instead of a name. */
  const [typedLink, setTypedLink] = useState<string>();
  const [problem, setProblem] = useState<Problem>();
  const [isIn, setIn] = useState(false);
  const refusal = useRefusal(problem);
  usePageTitle(isOwner ? heading : `Join ${heading}`);
  async function submit() {
    // A second press while the next page loads would take a second place.
    if (isIn) return;
    const me = await (typedLink === undefined
      ? signIn(secret, name.trim(), personalLink)
      : signIn(secret, '', typedLink));
    if (!me.ok && hasSecretEnded(me.problem)) return onSecretEnded(me.problem);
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
      {typedLink !== undefined ? (
        <EntryForm
          key="link"
          label="Your personal link"
          hint="Paste the link that you saved from the menu on your name."
          action={isIn ? 'One moment…' : 'Come back'}
          autoCapitalize="none"
          autoFocus
          required
          value={typedLink}
          refusal={refusal}
          onChange={(event) => setTypedLink(event.currentTarget.value)}
          onSubmit={submit}
        />
      ) : (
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
      )}
      {!isOwner && preview.isOwnName !== true && (
        <TouchButton
          variant="plain"
          onClick={() => {
            setTypedLink(typedLink === undefined ? '' : undefined);
            setProblem(undefined);
          }}
        >
          {typedLink === undefined ? 'I have a personal link' : 'I am new here'}
        </TouchButton>
      )}
      {!isOwner && (
        <ul>
          <li>
            <Users size={20} aria-hidden />
            No account, no mail address. People in this class see your name.
          </li>
          <li>
            <Lock size={20} aria-hidden />
            Everything stays on {preview.by}'s machine. It is deleted when the class is closed, and
            purged from the files when the server next stops. {preview.by} can export it before
            that.
          </li>
        </ul>
      )}
    </main>
  );
}
