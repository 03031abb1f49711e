/** The reasons why people cannot come in, each with its remedy. */
import type { InvitationDetail } from '@stormglass/contract';
import { useState } from 'react';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { Modal } from '../Modal.tsx';
import { change } from './invite-store.ts';

export function OnlyThisMachine() {
  return (
    <p>
      Only this machine can reach this Stormglass. Stop it and start it with{' '}
      <code>npm run class</code>.
    </p>
  );
}

export function WhatThen() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <TouchButton onClick={() => setOpen(true)}>What then?</TouchButton>
      {isOpen && (
        <Modal title="If the network keeps devices apart" onClose={() => setOpen(false)}>
          <ol>
            <li>
              Start <code>npm run class</code> on a machine that the network can reach.
            </li>
            <li>Use this laptop's own hotspot, for a small group.</li>
            <li>
              Go on without phones: count hands with <kbd>H</kbd> while you present, print the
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
      <TouchButton
        onClick={() => void change('PATCH', `/invitations/${id}`, { peopleMax: people + 1 })}
      >
        One more place
      </TouchButton>
    </p>
  );
}
