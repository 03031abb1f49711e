/** The reasons why people cannot or should not come in, each with its remedy. */
import type { ClassDetail, InvitationDetail } from '@stormglass/contract';
import { useState } from 'react';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { Modal } from '../Modal.tsx';
import { change } from './invite-store.ts';
import { useIsOwner } from './roles.ts';
import styles from './InviteDialog.module.css';

export function OnlyThisMachine() {
  return (
    <p>
      Only this machine can reach this Stormglass. Stop it and start it with{' '}
      <code>npm run class</code>.
    </p>
  );
}

interface NoJailProps {
  readonly detail: ClassDetail;
  /** The invitation that records the owner's consent. */
  readonly invitation: InvitationDetail | undefined;
}

export function NoJail({
  detail: { noJail: reason, isGuestCodeRefused },
  invitation,
}: NoJailProps) {
  const mayAllow = useIsOwner() && isGuestCodeRefused === true && invitation !== undefined;
  return (
    <p className={styles['warning']} role="note">
      <b>Workers run without a jail here.</b>{' '}
      {isGuestCodeRefused === true
        ? 'So people can follow, vote and use the Lab, but cannot run functions, and the class cannot buy. If you allow that, only V8 keeps their code from your files and the token.'
        : 'Only V8 keeps the code of people with Edit or Present from your files and the token.'}{' '}
      To get a jail,{' '}
      {reason === 'missing' ? (
        <>
          install <code>bubblewrap</code> and restart. Ubuntu 24.04 also needs an AppArmor profile:
          see <code>docs/operating/access.md</code>.
        </>
      ) : (
        'run Stormglass on Linux with bubblewrap, for example in a virtual machine.'
      )}{' '}
      {mayAllow && (
        <TouchButton
          onClick={() =>
            void change('PATCH', `/invitations/${invitation.id}`, { allowsUnjailedCode: true })
          }
        >
          Allow guests’ code for this class
        </TouchButton>
      )}
    </p>
  );
}

function WslSteps({ wsl, addresses }: ClassDetail) {
  const port = new URL(addresses.at(-1)?.url ?? location.href).port || '80';
  return (
    <ol>
      {wsl === 'nat' && (
        <li>
          In Windows, write <code>networkingMode=mirrored</code> below <code>[wsl2]</code> in{' '}
          <code>%UserProfile%\.wslconfig</code>. Run <code>wsl --shutdown</code>, and start the
          class again. This needs Windows 11.
        </li>
      )}
      <li>
        Open the firewall, in PowerShell as administrator:{' '}
        <code>
          New-NetFirewallHyperVRule -Name Stormglass -DisplayName Stormglass -Direction Inbound
          -Protocol TCP -LocalPorts {port}
        </code>
      </li>
      <li>
        If still nobody shows up, the network keeps devices apart. Use this laptop's own hotspot, or
        count hands with <kbd>H</kbd> while you present.
      </li>
    </ol>
  );
}

export function WhatThen({ detail }: { readonly detail: ClassDetail | undefined }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <TouchButton onClick={() => setOpen(true)}>What then?</TouchButton>
      {isOpen && detail?.wsl !== undefined && (
        <Modal title="Open WSL to phones" onClose={() => setOpen(false)}>
          <WslSteps {...detail} />
        </Modal>
      )}
      {isOpen && detail?.wsl === undefined && (
        <Modal title="If the network keeps devices apart" onClose={() => setOpen(false)}>
          <ol>
            <li>
              Start <code>npm run class</code> on a machine that the network can reach.
            </li>
            <li>Use this laptop's own hotspot, for a small group.</li>
            <li>
              Continue without phones: count hands with <kbd>H</kbd> while you present, print the
              hand-outs, and put the lesson on the course page as one file (
              <code>npm run lesson -- pack</code>).
            </li>
          </ol>
        </Modal>
      )}
    </>
  );
}

export function OneMorePlace({ invitation }: { readonly invitation: InvitationDetail }) {
  const { id, people, peopleMax } = invitation;
  if (people < peopleMax) return null;
  return (
    <p>
      All places are taken.{' '}
      <TouchButton onClick={() => change('PATCH', `/invitations/${id}`, { peopleMax: people + 1 })}>
        One more place
      </TouchButton>
    </p>
  );
}
