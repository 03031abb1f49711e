/** The invitation on the wall: filling the screen, or small beside a question. */
import { type ReactNode, useEffect } from 'react';
import { useClass } from '../class-store.ts';
import { Modal } from '../Modal.tsx';
import { ensureInvitation, linkOf, useInvitations, wallInvitation } from './invite-store.ts';
import { QrCode } from './QrCode.tsx';
import { OneMorePlace, OnlyThisMachine, WhatThen } from './Obstacles.tsx';
import styles from './Invitation.module.css';

type InvitationProps =
  | { readonly size: 'full'; readonly onClose: () => void }
  | { readonly size: 'small'; readonly children?: ReactNode };

export function Invitation(props: InvitationProps) {
  return props.size === 'full' ? <Full onClose={props.onClose} /> : <Small>{props.children}</Small>;
}

function Small({ children }: { readonly children: ReactNode }) {
  const state = useInvitations();
  const invitation = wallInvitation(state);
  const link = invitation && linkOf(state, invitation);
  return (
    <div className={styles['small']} data-invitation>
      {link && <QrCode text={link.href} />}
      <div>
        {children}
        {link && (
          <p>
            <span className={styles['late']}>Late? Scan, or open</span>{' '}
            <code>
              {link.host}
              <wbr />
              {link.pathname}
            </code>{' '}
            <code>{invitation.code}</code>
            {invitation.role === 'edit' && 'This code gives Edit.'}
          </p>
        )}
      </div>
    </div>
  );
}

const CLOSING_KEYS = ['KeyI', 'ArrowRight', 'PageDown'];

function Full({ onClose }: { readonly onClose: () => void }) {
  const state = useInvitations();
  const here = useClass(({ people }) => people?.here ?? 0);
  useEffect(() => ensureInvitation(), []);
  const { detail, refusal } = state;
  const invitation = wallInvitation(state);
  const link = invitation && linkOf(state, invitation);
  return (
    <Modal title="Invitation" size="full" closingKeys={CLOSING_KEYS} onClose={onClose}>
      <div className={styles['full']} tabIndex={-1}>
        {link && <QrCode text={link.href} />}
        <div>
          {link && (
            <>
              <h2>{invitation.title || 'Come in'}</h2>
              <p>
                Scan, or open <b>{link.host + link.pathname}</b> and type{' '}
                <code>{invitation.code}</code>
              </p>
              {invitation.role === 'edit' && (
                <p>
                  This code gives <em>Edit</em>: your own space.
                </p>
              )}
              <p>Use the same Wi-Fi as this screen.</p>
              <footer>
                {here > 0 || detail?.isReached ? (
                  <p>
                    <strong>{here}</strong> here
                  </p>
                ) : (
                  <p>
                    Nobody has reached this machine yet.{' '}
                    {detail?.wsl === 'nat' && 'WSL 2 hides it from the network. '}
                    <WhatThen detail={detail} />
                  </p>
                )}
                <OneMorePlace invitation={invitation} />
              </footer>
            </>
          )}
          {detail?.isOpenToNetwork === false && <OnlyThisMachine />}
          {refusal !== undefined && <p role="alert">{refusal}</p>}
        </div>
      </div>
    </Modal>
  );
}
