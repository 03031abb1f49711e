/** The own name in the top bar, with its menu. */
import type { PersonDetail } from '@stormglass/contract';
import { UserRound } from 'lucide-react';
import { lazy, Suspense, useId, useState } from 'react';
import { withBase } from '../address/base-path.ts';
import { call } from './api.ts';
import { endClassLink } from './class-link.ts';
import { classStore, useClass } from './class-store.ts';
import { FormModal } from './FormModal.tsx';
import styles from './Pill.module.css';

const PersonalLink = lazy(async () => {
  // The page must continue without the server.
  const loaded = await import('./PersonalLink.tsx').catch(() => undefined);
  return {
    default: (props: { readonly onClose: () => void }) =>
      loaded && <loaded.PersonalLink {...props} />,
  };
});

async function rename(name: string) {
  const response = await call<PersonDetail>('PATCH', '/me', { name });
  if (response.ok) classStore.setState({ me: response.value });
  return response;
}

/** Opens the link of the code's invitation: without a code, the join page sends a signed-in person on. */
async function openInvitation(code: string) {
  const response = await call('POST', '/sign-in/preview', { secret: code });
  if (response.ok) location.assign(withBase(`/join#${code.replaceAll(/\W+/gu, '-')}`));
  return response;
}

async function leave() {
  const response = await call('DELETE', '/me');
  if (response.ok) {
    endClassLink('none');
    location.assign(withBase('/join'));
  }
  return response;
}

export function NameMenu({ me }: { readonly me: PersonDetail }) {
  const id = useId();
  const isPolling = useClass((state) => state.isPolling === true);
  const [dialog, setDialog] = useState<'rename' | 'code' | 'link' | 'leave'>();
  const close = () => setDialog(undefined);
  const open = (next: typeof dialog) => {
    document.getElementById(id)?.hidePopover();
    setDialog(next);
  };
  return (
    <>
      <button type="button" className={styles['tool']} aria-label={me.name} popoverTarget={id}>
        <UserRound size={16} aria-hidden />
        <span className="ellipsis" data-optional>
          {me.name}
        </span>
      </button>
      <div id={id} popover="auto" className={styles['menu']}>
        <p className="ellipsis">{me.name}</p>
        <button type="button" onClick={() => open('rename')}>
          Change my name
        </button>
        {(me.role === 'follow' || me.role === 'edit') && (
          <button type="button" onClick={() => open('code')}>
            Type a new code
          </button>
        )}
        {me.role !== 'owner' && (
          <button type="button" onClick={() => open('link')}>
            My personal link
          </button>
        )}
        <button type="button" onClick={() => open('leave')}>
          Leave the class
        </button>
        {isPolling && (
          <small>
            Slower connection: this browser or network blocks WebSockets. You follow and answer as
            usual, up to a second later.
          </small>
        )}
      </div>
      {dialog === 'rename' && (
        <FormModal
          title="Change my name"
          action="Save"
          onSubmit={(field) => rename(field('name'))}
          onClose={close}
        >
          <label>
            What shall we call you?
            <input name="name" defaultValue={me.name} required maxLength={100} />
          </label>
        </FormModal>
      )}
      {dialog === 'code' && (
        <FormModal
          title="Type a new code"
          action="Come in"
          onSubmit={(field) => openInvitation(field('code'))}
          onClose={close}
        >
          <label>
            The code on the wall
            <input name="code" required autoComplete="off" />
          </label>
        </FormModal>
      )}
      <Suspense>{dialog === 'link' && <PersonalLink onClose={close} />}</Suspense>
      {dialog === 'leave' && (
        <FormModal
          title="Leave the class?"
          action="Leave the class"
          onSubmit={leave}
          onClose={close}
        >
          <p>
            {me.role === 'owner'
              ? 'The class continues. To come back, you need the token of this server.'
              : 'With the invitation you can come back, but as a new person.'}
            {(me.role === 'edit' || me.role === 'present') && ' You lose your space.'}
          </p>
        </FormModal>
      )}
    </>
  );
}
