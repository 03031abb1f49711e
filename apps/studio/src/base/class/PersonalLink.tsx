/** The link with which a person comes back on another device, or when the server's address has changed. */
import type { ApiResult } from '@stormglass/client';
import type { PersonalLinkDetail } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { TouchButton } from '../ui/TouchButton.tsx';
import { call } from './api.ts';
import { CopyLink } from './CopyLink.tsx';
import { Modal } from './Modal.tsx';
import styles from './Modal.module.css';

const PATH = '/me/link';

export function PersonalLink({ onClose }: { readonly onClose: () => void }) {
  const [response, setResponse] = useState<ApiResult<PersonalLinkDetail>>();
  const [isRevoked, setRevoked] = useState(false);
  useEffect(() => void call<PersonalLinkDetail>('PUT', PATH).then(setResponse), []);
  async function revoke() {
    const revoked = await call('DELETE', PATH);
    setRevoked(revoked.ok);
    setResponse(revoked.ok ? undefined : revoked);
  }
  const link = response?.ok === true ? response.value.link : undefined;
  return (
    <Modal title="My personal link" onClose={onClose}>
      <section>
        {isRevoked && <p role="status">The link no longer works. Open this again for a new one.</p>}
        {response?.ok === false && <p role="alert">{response.problem.detail}</p>}
        {link !== undefined && (
          <>
            <p>
              Save this link. It brings you back with your name, answers and space, on one device at
              a time. Whoever has it can come in as you.
            </p>
            <code>{link}</code>
            <p>
              If the class has a new address, scan its code and choose <i>I have a personal link</i>
              .
            </p>
            <div className={styles['actions']}>
              <TouchButton variant="plain" onClick={() => revoke()}>
                Revoke it
              </TouchButton>
              <CopyLink link={link} />
            </div>
          </>
        )}
      </section>
    </Modal>
  );
}
