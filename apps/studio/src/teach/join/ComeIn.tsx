/** Coming in, for the join page and the studio: first a code or the token, then a name. */
import type { ApiResult } from '@stormglass/client';
import type { PersonDetail, Problem, SignInOptions, SignInPreview } from '@stormglass/contract';
import { type ReactNode, useEffect, useState } from 'react';
import { call, originRefusal } from '../../base/class/api.ts';
import { LogoBar } from '../../base/bar/Bar.tsx';
import { TouchButton } from '../../base/ui/TouchButton.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { EntryForm } from './EntryForm.tsx';
import { useRefusal } from './refusal.ts';
import { previewSecret, signIn } from './sign-in.ts';
import { Welcome } from './Welcome.tsx';
import styles from './ComeIn.module.css';

/** Longer text is a token, which the room should not read on the wall. */
const CODE_LENGTH_MAX = 11;

interface ComeInProps {
  /** The secret of an invitation's link, and the server's answer to it. */
  readonly link?:
    | { readonly secret: string; readonly preview: ApiResult<SignInPreview> }
    | undefined;
  /** The person who is signed in already, and may continue without the link. */
  readonly me?: PersonDetail | undefined;
  readonly onSignedIn: (me: PersonDetail) => Promise<unknown>;
}

/** Whether the secret was a personal link that needs today's code as well. */
const needsCode = (preview: ApiResult<SignInPreview> | undefined): boolean =>
  preview?.ok === false &&
  preview.problem.type === 'invitation-over' &&
  preview.problem['isPersonal'] === true;

export function ComeIn({ link, me: signedIn, onSignedIn }: ComeInProps) {
  const linked = link?.secret ?? '';
  const [secret, setSecret] = useState(needsCode(link?.preview) ? '' : linked);
  const [personalLink, setPersonalLink] = useState(needsCode(link?.preview) ? linked : '');
  const [preview, setPreview] = useState(link?.preview);
  async function submit() {
    const response = await previewSecret(secret.trim(), personalLink);
    if (needsCode(response)) {
      setPersonalLink(secret.trim());
      setSecret('');
    }
    const isToken =
      response.ok && (response.value.role === 'owner' || response.value.tokenRole !== undefined);
    if (!isToken) return setPreview(response);
    const me = await signIn(secret.trim());
    if (me.ok) await onSignedIn(me.value);
    else setPreview(me);
  }
  const proceed = signedIn && (
    <TouchButton variant="plain" onClick={() => onSignedIn(signedIn)}>
      Continue as before
    </TouchButton>
  );
  return (
    <div className={styles['screen']}>
      <LogoBar />
      {preview?.ok ? (
        <Welcome
          secret={secret.trim()}
          personalLink={personalLink}
          preview={preview.value}
          onSignedIn={onSignedIn}
          onSecretEnded={(problem) => setPreview({ ok: false, problem })}
        />
      ) : (
        <WhoIsThere
          secret={secret}
          problem={preview?.problem}
          onSubmit={submit}
          onType={(text) => {
            setSecret(text);
            if (preview?.problem.type !== 'too-many-tries') setPreview(undefined);
          }}
        >
          {proceed}
        </WhoIsThere>
      )}
    </div>
  );
}

interface WhoIsThereProps {
  readonly secret: string;
  readonly problem: Problem | undefined;
  readonly onType: (text: string) => void;
  readonly onSubmit: () => Promise<void>;
  readonly children: ReactNode;
}

function WhoIsThere({ secret, problem, onType, onSubmit, children }: WhoIsThereProps) {
  usePageTitle('Who is there?');
  const [originProblem, setOriginProblem] = useState<Problem>();
  const refusal = useRefusal(problem ?? originProblem);
  const [isFromLink] = useState(secret !== '' || problem !== undefined);
  const [options, setOptions] = useState<SignInOptions>();
  useEffect(() => {
    void originRefusal().then(setOriginProblem);
    void call<SignInOptions>('GET', '/sign-in').then((response) =>
      setOptions(response.ok ? response.value : { hasInvitations: true }),
    );
  }, []);
  if (options === undefined) return <main aria-busy />;
  const takesCodes = isFromLink || options.hasInvitations;
  return (
    <main>
      <h1>Who is there?</h1>
      {takesCodes ? (
        <p>
          This Stormglass is open to a network, so you must sign in. Type the code of your class, or
          the token of this server.
        </p>
      ) : options.isStartedForClass ? (
        <>
          <p>No invitation is open now. To join a class, ask your teacher for one.</p>
          <p>Are you the teacher? Type the token of this server. Your terminal says where it is.</p>
        </>
      ) : (
        <p>
          Type the token of this server. Whoever started it set it as <code>STORMGLASS_TOKEN</code>.
        </p>
      )}
      <EntryForm
        label={takesCodes ? 'Code or token' : 'Token'}
        action="Come in"
        type={takesCodes ? 'text' : 'password'}
        className={styles['secret']}
        data-masked={secret.length > CODE_LENGTH_MAX}
        autoCapitalize="none"
        autoFocus
        required
        value={secret}
        refusal={refusal}
        onChange={(event) => onType(event.currentTarget.value)}
        onSubmit={onSubmit}
      />
      {children}
    </main>
  );
}
