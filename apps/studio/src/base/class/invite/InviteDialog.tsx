/** Invite: the code, what it allows, who has come, and the end of the class. */
import type {
  ClassAddress,
  ClassDetail,
  InvitationDetail,
  InvitedRole,
} from '@stormglass/contract';
import { Check, Hourglass } from 'lucide-react';
import { useEffect, useState } from 'react';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { TouchSelect } from '../../ui/TouchSelect.tsx';
import { useClass } from '../class-store.ts';
import { CopyLink } from '../CopyLink.tsx';
import { Modal } from '../Modal.tsx';
import { CloseClass, EndInvitation } from './Endings.tsx';
import {
  chooseAddress,
  chooseWallRole,
  ensureInvitation,
  invitationFor,
  inviteFirstPeople,
  linkOf,
  useInvitations,
  wallInvitation,
} from './invite-store.ts';
import { Limits } from './Limits.tsx';
import { NoJail, OneMorePlace, OnlyThisMachine, WhatThen } from './Obstacles.tsx';
import { People } from './People.tsx';
import { QrCode } from './QrCode.tsx';
import { roles, useIsOwner } from './roles.ts';
import styles from './InviteDialog.module.css';

const TITLE = 'Invite your class';

interface InviteDialogProps {
  readonly onShowBig: () => void;
  readonly onClassClosed: () => void;
  readonly onClose: () => void;
}

export function InviteDialog({ onShowBig, onClassClosed, onClose }: InviteDialogProps) {
  const state = useInvitations();
  const isOwner = useIsOwner();
  const [chosenRole, setChosenRole] = useState<InvitedRole>();
  useEffect(() => void inviteFirstPeople(), []);
  const { detail, refusal } = state;
  if (detail === undefined && refusal === undefined) return null;
  if (detail === undefined || (!detail.isOpenToNetwork && state.invitations.length === 0)) {
    return (
      <Modal title={TITLE} onClose={onClose}>
        {detail === undefined ? refusal : <OnlyThisMachine />}
      </Modal>
    );
  }
  const role = chosenRole ?? wallInvitation(state)?.role ?? 'follow';
  const invitation = invitationFor(state, role);
  const link = invitation && linkOf(state, invitation);
  const mayRunCode = role !== 'follow' || state.people.some((person) => person.role === 'edit');
  const choose = (next: InvitedRole) => {
    setChosenRole(next);
    ensureInvitation(next);
    if (next !== 'present') chooseWallRole(next);
  };
  return (
    <Modal title={TITLE} size="wide" onClose={onClose}>
      <div className={styles['invite']}>
        <div className={styles['settings']}>
          <h2>{TITLE}</h2>
          <RoleChoice chosen={role} onChoose={choose} />
          {detail.noJail !== undefined && (mayRunCode || detail.isGuestCodeRefused === true) && (
            <NoJail detail={detail} invitation={invitation} />
          )}
          {invitation && <Limits key={invitation.id} invitation={invitation} />}
          {invitation && <OneMorePlace invitation={invitation} />}
          {detail.isOpenToNetwork ? (
            <Reach
              detail={detail}
              isReached={detail.isReached || state.people.some(({ status }) => status !== 'away')}
            />
          ) : (
            <OnlyThisMachine />
          )}
          <People people={state.people} />
          {refusal !== undefined && <p role="alert">{refusal}</p>}
          <footer>
            {link && <CopyLink key={link.href} link={link.href} />}
            {invitation && (
              <EndInvitation invitation={invitation} onEnding={() => setChosenRole(role)} />
            )}
            {isOwner && <CloseClass onClosed={onClassClosed} />}
            {invitation?.code !== undefined && (
              <TouchButton variant="primary" onClick={onShowBig}>
                Show it big
              </TouchButton>
            )}
          </footer>
        </div>
        <div className={styles['code']}>
          {link ? (
            <Code invitation={invitation} link={link} addresses={detail.addresses} />
          ) : (
            <TouchButton onClick={() => ensureInvitation(role)}>Make a new invitation</TouchButton>
          )}
        </div>
      </div>
    </Modal>
  );
}

interface RoleChoiceProps {
  readonly chosen: InvitedRole;
  readonly onChoose: (role: InvitedRole) => void;
}

function RoleChoice({ chosen, onChoose }: RoleChoiceProps) {
  const isOwner = useIsOwner();
  return (
    <fieldset>
      <legend>Whoever comes with this {chosen === 'present' ? 'link' : 'code'} may</legend>
      <div className={styles['roles']}>
        {roles
          .filter(({ role }) => isOwner || role !== 'present')
          .map(({ role, title, text }) => (
            <label key={role}>
              <input
                type="radio"
                name="role"
                checked={role === chosen}
                onChange={() => onChoose(role)}
              />
              <b>
                {role === chosen && <Check size={14} aria-hidden />} {title}
              </b>{' '}
              {text}
            </label>
          ))}
      </div>
    </fieldset>
  );
}

interface CodeProps {
  readonly invitation: InvitationDetail;
  readonly link: URL;
  readonly addresses: readonly ClassAddress[];
}

function Code({ invitation: { code }, link, addresses }: CodeProps) {
  return (
    <>
      {code === undefined ? (
        <p>
          An invitation to Present is a long link, never a code on the wall. Copy it, and send it to
          that person.
        </p>
      ) : (
        <>
          <QrCode text={link.href} />
          <p>
            or open <b>{link.host + link.pathname}</b> and type
          </p>
          <code>{code}</code>
          <small>Use the same Wi-Fi as this screen.</small>
        </>
      )}
      {addresses.length > 1 && (
        <TouchSelect
          aria-label="Address"
          value={link.origin}
          onChange={(event) => chooseAddress(event.currentTarget.value)}
        >
          {addresses.map(({ url, network }) => (
            <option key={url} value={url}>
              {network}: {new URL(url).host}
            </option>
          ))}
        </TouchSelect>
      )}
    </>
  );
}

function Reach({
  detail,
  isReached,
}: {
  readonly detail: ClassDetail;
  readonly isReached: boolean;
}) {
  const here = useClass(({ people }) => people?.here ?? 0);
  return (
    <div className={styles['reach']}>
      {isReached ? (
        <Check size={20} color="var(--success-ink)" aria-hidden />
      ) : (
        <Hourglass size={20} aria-hidden />
      )}
      <p>
        {isReached
          ? 'Phones in this room reach this machine'
          : 'Nobody has reached this machine yet.'}
        <small>
          {isReached && `${here} ${here === 1 ? 'is' : 'are'} here. Nobody shows up? `}
          {detail.wsl === 'nat' && !isReached
            ? 'WSL 2 hides it from the network.'
            : 'Some networks keep devices apart.'}
        </small>
      </p>
      <WhatThen detail={detail} />
    </div>
  );
}
