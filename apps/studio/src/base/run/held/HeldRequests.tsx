/** Shows the unsafe requests of a dry run, each with *Mock an answer* and *Send it*. */
import type { MockResponse } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { Hand, History, PencilLine, Send } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../backend/backend.ts';
import { countText } from '../../text/format-amount.ts';
import { Button } from '../../ui/Button.tsx';
import {
  dispositionText,
  hasMissed,
  isUnsafe,
  sendingText,
  sendOf,
  type TriedRequest,
} from './held-requests.ts';
import { changeMock, mockStoreOf } from './mock-store.ts';
import { MockDialog } from './MockDialog.tsx';
import { SentWire, useRecordedRequest } from '../requests/Wire.tsx';
import styles from './HeldRequests.module.css';

const SHOWN_MAX = 10;
const ICONS = { held: Hand, recorded: History, mocked: PencilLine, sent: Send };

interface HeldRequestsProps {
  readonly invocation: InvocationId;
  readonly requests: readonly TriedRequest[];
  /** The dry run has the keys of a real run. */
  readonly isOfRun: boolean;
  /** Another try would not make the requests that are shown, or one is in flight. */
  readonly isDisabled: boolean;
  /** Tries again. `send` names the one request that may leave. */
  readonly onAgain: (send?: string) => void;
}

/** As on the server, a whole URL hides a beginning. */
function mockFor(mocks: readonly MockResponse[], { method, url }: TriedRequest) {
  const own = mocks.filter((mock) => mock.method === method);
  return (
    own.find((one) => [one.url, `${one.url}/`].includes(url)) ??
    own.find((one) => one.url.endsWith('*') && url.startsWith(one.url.slice(0, -1)))
  );
}

function RequestCard(props: HeldRequestsProps & { readonly request: TriedRequest }) {
  const { invocation, requests, request, isOfRun, isDisabled, onAgain } = props;
  const backend = useBackend();
  const mock = mockFor(useStore(mockStoreOf(backend)), request);
  const [isMocking, setMocking] = useState(false);
  const { method, url, notSent } = request;
  const found = useRecordedRequest(request);
  const isMissed = hasMissed(invocation, requests);
  const Icon = ICONS[notSent ?? 'sent'];
  return (
    <li className={styles['card']} data-disposition={notSent ?? 'sent'} data-testid="tried-request">
      <strong>
        <Icon size={15} aria-hidden /> {dispositionText(request)}
      </strong>
      <SentWire fetch={request} found={found} />
      {notSent !== undefined && (
        <>
          <div className={styles['actions']}>
            <Button size="small" isDisabled={isDisabled} onPress={() => setMocking(true)}>
              {mock === undefined ? 'Mock an answer' : 'Change the mock'}
            </Button>
            {mock === undefined ? (
              <Button
                size="small"
                isDisabled={isDisabled}
                onPress={() => onAgain(sendOf(request, isMissed))}
              >
                Send it
              </Button>
            ) : (
              <Button
                size="small"
                isDisabled={isDisabled}
                onPress={() => {
                  changeMock(backend, mock, undefined);
                  onAgain();
                }}
              >
                Remove the mock
              </Button>
            )}
          </div>
          {mock === undefined && (
            <p>
              {isMissed &&
                notSent === 'held' &&
                'Nothing was sent, because the request has changed since the last try. If ' +
                  'you press Send it now, the current version of the request is sent. '}
              {sendingText(request, isOfRun)}
            </p>
          )}
        </>
      )}
      {isMocking && (
        <MockDialog
          method={method}
          url={url}
          before={mock}
          onKept={() => onAgain()}
          onClose={() => setMocking(false)}
        />
      )}
    </li>
  );
}

export function HeldRequests(props: HeldRequestsProps) {
  const unsafe = props.requests
    .filter(isUnsafe)
    .toSorted((a, b) => Number(b.notSent === 'held') - Number(a.notSent === 'held'));
  if (unsafe.length === 0) return null;
  return (
    <ul className={styles['list']} aria-label="Unsafe requests">
      {unsafe.slice(0, SHOWN_MAX).map((request) => (
        <RequestCard key={request.seq} {...props} request={request} />
      ))}
      {unsafe.length > SHOWN_MAX && <li>And {countText(unsafe.length - SHOWN_MAX, 'other')}.</li>}
    </ul>
  );
}
