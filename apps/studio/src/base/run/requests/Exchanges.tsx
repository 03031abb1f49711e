/** The requests of one node, each as it was sent, beside its answer. */
import { useBackend } from '../../backend/backend.ts';
import { runStoreOf, useRun } from '../../backend/run-store.ts';
import type { Row } from '../../blocks/parts.ts';
import { fetchExplanation, fetchOutcomeText } from '../../text/fetch-text.ts';
import { durationText } from '../../text/format-amount.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Select } from '../../ui/Select.tsx';
import { curlCommandOf } from './curl-command.ts';
import {
  Body,
  type Fetch,
  Headers,
  SentWire,
  useRecordedRequest,
  useRecordedResponse,
} from './Wire.tsx';
import badges from '../../ui/Badge.module.css';
import styles from './Wire.module.css';

const LABEL_LENGTH_MAX = 60;

const isGood = ({ status }: Fetch): boolean => status !== undefined && status < 400;

function Answer({ fetch }: { readonly fetch: Fetch }) {
  const found = useRecordedResponse(fetch);
  const {
    body = '',
    headers = {},
    isBase64Encoded,
    error,
    redirectedTo,
  } = (typeof found === 'object' && found) || {};
  const pairs = Object.entries(headers).flatMap(([name, values]) =>
    [values].flat().map((value): [string, string] => [name, value]),
  );
  const isPlain = fetch.status !== undefined && fetch.notSent === undefined && !fetch.replayed;
  return (
    <div className={styles['got']} role="group" aria-label="The answer" tabIndex={0}>
      {isBase64Encoded === true ? (
        <p>The body has bytes that are not text.</p>
      ) : (
        body !== '' && <Body body={body} type={String(headers['content-type'])} />
      )}
      {typeof found === 'object' && body === '' && error === undefined && <p>It has no body.</p>}
      {!isPlain && <p>{error?.message ?? fetchExplanation(fetch)}</p>}
      {typeof found === 'string' && fetch.status !== undefined && <p>{found}</p>}
      {redirectedTo !== undefined && <p>It came from {redirectedTo}, after a redirect.</p>}
      {pairs.length > 0 && (
        <details>
          <summary>Headers</summary>
          <Headers headers={pairs} />
        </details>
      )}
    </div>
  );
}

function titleOf({ notSent, delivery, replayed }: Fetch): string {
  if (notSent !== undefined) return 'It would send';
  if (delivery === 'not-sent') return 'It tried to send';
  return replayed ? 'It had sent' : 'It sent';
}

interface ExchangeProps {
  readonly fetch: Fetch;
  readonly rows?: readonly Row[] | undefined;
}

export function Exchange({ fetch, rows }: ExchangeProps) {
  const found = useRecordedRequest(fetch);
  const command = typeof found === 'object' ? curlCommandOf(found) : undefined;
  return (
    <div className={styles['exchange']} data-testid="exchange">
      <div>
        <header>
          <h3>{titleOf(fetch)}</h3>
          {command !== undefined && <CopyButton text={command} label="Copy as curl" isLabelShown />}
        </header>
        <SentWire fetch={fetch} found={found} rows={rows} />
        <header>
          <h3>It got</h3>
          <span
            className={badges['badge']}
            data-tone={fetch.notSent === 'held' ? 'warning' : isGood(fetch) ? 'accent' : 'danger'}
          >
            {fetch.notSent === 'held' ? 'no answer' : fetchOutcomeText(fetch)}
          </span>
          {fetch.notSent === undefined && <small>after {durationText(fetch.durationUs)}</small>}
        </header>
        <Answer fetch={fetch} />
      </div>
    </div>
  );
}

interface ExchangesProps {
  readonly requests: readonly Fetch[];
  readonly rows?: readonly Row[] | undefined;
}

/** It begins at the last request that went wrong, or else at the first unsafe one, or at the first. */
export function Exchanges({ requests, rows }: ExchangesProps) {
  const backend = useBackend();
  const chosen = useRun(({ selectedSeq }) => selectedSeq);
  const fetch =
    requests.find(({ seq }) => seq === chosen) ??
    requests.findLast((request) => !isGood(request)) ??
    requests.find(({ idempotencyKey }) => idempotencyKey !== undefined) ??
    requests[0];
  if (fetch === undefined) return null;
  const choices = requests.map((request, at) => {
    const address = request.url.replaceAll(/^\w+:\/\/|[?#].*$/gsu, '').slice(0, LABEL_LENGTH_MAX);
    return {
      id: `${request.seq}`,
      label: `${at + 1}. ${request.method} ${address}: ${fetchOutcomeText(request)}`,
    };
  });
  return (
    <>
      {requests.length > 1 && (
        <Select
          label={`${requests.length.toLocaleString('en')} requests`}
          choices={choices}
          value={`${fetch.seq}`}
          onChange={(seq) => runStoreOf(backend).selectRecord(Number(seq))}
        />
      )}
      <Exchange key={fetch.seq} fetch={fetch} rows={rows} />
    </>
  );
}
