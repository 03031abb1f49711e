/** A request as it was sent, and a response as it came, from the history's records. */
import { getRecordedRequest, getRecordedResponse } from '@stormglass/client';
import type { Problem, RecordedRequest, RecordedResponse, RecordOf } from '@stormglass/contract';
import { replacePlaceholders, markOfSecret } from '@stormglass/core';
import { Fragment, type ReactNode } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { useSnapshot } from '../../backend/queries.ts';
import type { FieldChip, Row } from '../../blocks/parts.ts';
import { bytesText } from '../../text/format-amount.ts';
import { bodyLinesOf, type Piece } from './body-pieces.ts';
import { SECRET_MARK } from './curl-command.ts';
import styles from './Wire.module.css';

export type Fetch = RecordOf<'fetch.finished'>;

const SHOWN_LENGTH_MAX = 20_000;

const whyAbsent = ({ type, detail }: Problem): string =>
  type === 'role-needed' ? 'Only those who may change this space see more.' : detail;

/** A text in place of the record says why there is none. `undefined` while it loads. */
export function useRecordedRequest(fetch: Fetch): RecordedRequest | string | undefined {
  const backend = useBackend();
  const { invocation, segment } = fetch;
  const name = fetch.request ?? fetch.sendAs;
  const { value, problem } = useSnapshot<RecordedRequest | string>(
    ['request', invocation, segment, name],
    async () =>
      name === undefined
        ? { ok: true, value: 'The trace has no more of it.' }
        : getRecordedRequest(backend, invocation, name, { segment }),
  );
  return value ?? (problem && whyAbsent(problem));
}

/** The fields of a request by which the history finds its response. */
export type RecordedFetch = Pick<Fetch, 'invocation' | 'segment' | 'request'>;

export function useRecordedResponse({ invocation, segment, request }: RecordedFetch) {
  const backend = useBackend();
  const { value, problem } = useSnapshot<RecordedResponse | null>(
    ['response', invocation, segment, request],
    async () =>
      request === undefined
        ? { ok: true, value: null }
        : getRecordedResponse(backend, invocation, request, { segment }),
  );
  return value ?? (problem && whyAbsent(problem));
}

function withSecrets(text: string): ReactNode {
  return replacePlaceholders(text, (_, name) => markOfSecret(name))
    .split(SECRET_MARK)
    .map((part, at) =>
      at % 2 === 0 ? (
        part
      ) : (
        <span key={at} className={styles['field']} data-kind="code" title={`The secret ${part}`}>
          {part}
        </span>
      ),
    );
}

/** The fields that have made a value: those of its row, or of a row that holds it. */
function fieldsAt(rows: readonly Row[], port: string, path: readonly string[] | undefined) {
  const row = rows.find(
    (candidate) =>
      candidate.port === port && path && candidate.path.every((name, at) => name === path[at]),
  );
  const fields = row?.parts.filter((part): part is FieldChip => part.kind === 'field') ?? [];
  return { fields, isOwnRow: row?.path.length === path?.length };
}

function BodyLine({
  pieces,
  rows,
}: {
  readonly pieces: readonly Piece[];
  readonly rows: readonly Row[];
}) {
  const value = pieces.find(({ path }) => path !== undefined);
  const { fields, isOwnRow } = fieldsAt(rows, 'body', value?.path);
  const names = fields.map(({ text, source }) =>
    source === undefined || source === text ? text : `${text}, of ${source}`,
  );
  return (
    <div>
      {pieces.map((piece, at) =>
        piece === value && fields.length > 0 ? (
          <span key={at} className={styles['field']} data-kind={fields[0]?.look?.tone}>
            {withSecrets(piece.text)}
          </span>
        ) : (
          <Fragment key={at}>{withSecrets(piece.text)}</Fragment>
        ),
      )}
      {isOwnRow && names.length > 0 && <i className={styles['origin']}> ← {names.join('; ')}</i>}
    </div>
  );
}

interface BodyProps {
  readonly body: string;
  readonly type: string;
  /** The rows of the block that has sent it. */
  readonly rows?: readonly Row[] | undefined;
}

export function Body({ body, type, rows = [] }: BodyProps) {
  return (
    <>
      {bodyLinesOf(body.slice(0, SHOWN_LENGTH_MAX), type).map((pieces, at) => (
        <BodyLine key={at} pieces={pieces} rows={rows} />
      ))}
      {body.length > SHOWN_LENGTH_MAX && <p>These are its first 20,000 characters.</p>}
    </>
  );
}

export const Headers = ({ headers }: { readonly headers: RecordedRequest['headers'] }) =>
  headers.map(([name, value], at) => (
    <div key={at}>
      <i>{name}:</i> {withSecrets(value)}
    </div>
  ));

function remarkOn({ truncated = [], isBinary, isNotKept, bodyBytes }: RecordedRequest): string {
  if (isNotKept === true) return 'Its endpoint keeps no bodies, so the history has no more of it.';
  const names = {
    url: 'the URL',
    headers: 'the headers',
    body: `the body’s ${bytesText(bodyBytes)}`,
  };
  const cut = truncated.map((part) => names[part]).join(' and of ');
  return [
    cut !== '' && `The history has only the beginning of ${cut}.`,
    isBinary === true && 'The body has bytes that are not text.',
  ]
    .filter(Boolean)
    .join(' ');
}

interface SentWireProps {
  readonly fetch: Fetch;
  readonly found: ReturnType<typeof useRecordedRequest>;
  readonly rows?: readonly Row[] | undefined;
}

/** Without a record it shows the part that the trace has. */
export function SentWire({ fetch, found, rows }: SentWireProps) {
  const record = typeof found === 'object' ? found : undefined;
  const { method, url, body } = record ?? fetch;
  const { headers = [] } = record ?? {};
  const type = headers.find(([name]) => name === 'content-type')?.[1] ?? '';
  const remark = record ? remarkOn(record) : found;
  return (
    <div className={styles['sent']} data-deep role="group" aria-label="The request" tabIndex={0}>
      <div>
        <b>{method}</b> {withSecrets(url)}
      </div>
      <Headers headers={headers} />
      {Boolean(body) && <hr />}
      {body && <Body body={body} type={type} rows={rows} />}
      {typeof remark === 'string' && remark !== '' && <p>{remark}</p>}
    </div>
  );
}
