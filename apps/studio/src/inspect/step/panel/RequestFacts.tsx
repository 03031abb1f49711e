/** A `fetch` in the Why tab: the request, how it ended, and the response if the history has it. */
import { getRecordedResponse } from '@stormglass/client';
import type { RecordedResponse, RecordOf } from '@stormglass/contract';
import { use, useEffect, useState } from 'react';
import { BackendContext } from '../../../base/backend/backend.ts';
import { fetchExplanation } from '../../../base/text/fetch-text.ts';
import { Section, Texts } from './Section.tsx';
import styles from './Panel.module.css';

type FetchRecord = RecordOf<'fetch.finished'>;

/** Debounces the request, so that stepping quickly past a request sends none. */
const REST_MS = 80;
const BODY_LENGTH_MAX = 20_000;

export function RequestFacts({ record }: { readonly record: FetchRecord }) {
  const { node, method, url, invocation, request } = record;
  return (
    <>
      <Section title={`What ${node} asks for`}>
        <figure className={styles['text']}>
          <pre tabIndex={0}>
            {method} {url}
          </pre>
        </figure>
        <p className={styles['why']} tabIndex={-1} data-why>
          {fetchExplanation(record)}
        </p>
      </Section>
      {request !== undefined && (
        <Response key={`${invocation} ${request}`} invocation={invocation} request={request} />
      )}
    </>
  );
}

function bodyText({ body = '', isBase64Encoded }: RecordedResponse): string | undefined {
  if (isBase64Encoded === true) return 'Bytes that are not text.';
  if (body === '') return undefined;
  return body.length > BODY_LENGTH_MAX ? `${body.slice(0, BODY_LENGTH_MAX)}…` : body;
}

function headersText({ headers = {} }: RecordedResponse): string | undefined {
  const lines = Object.entries(headers).flatMap(([name, values]) =>
    [values].flat().map((value) => `${name}: ${value}`),
  );
  return lines.length === 0 ? undefined : lines.join('\n');
}

function Response({
  invocation,
  request,
}: Pick<FetchRecord, 'invocation'> & { readonly request: number }) {
  const backend = use(BackendContext);
  const [found, setFound] = useState<RecordedResponse | string>();
  useEffect(() => {
    if (backend === undefined) return undefined;
    const load = async () => {
      const answer = await getRecordedResponse(backend, invocation, request);
      if (answer.ok) setFound(answer.value);
      else if (answer.problem.type !== 'role-needed') setFound(answer.problem.detail);
      else setFound('Only those who may change this space see it.');
    };
    const timer = setTimeout(() => void load(), REST_MS);
    return () => clearTimeout(timer);
  }, [backend, invocation, request]);
  if (found === undefined) return null;
  if (typeof found === 'string')
    return (
      <Section title="The response">
        <p className={styles['why']}>{found}</p>
      </Section>
    );
  return found.error === undefined ? (
    <Texts
      title="The response"
      texts={[
        ['Redirected to', found.redirectedTo],
        ['Body', bodyText(found)],
        ['Headers', headersText(found)],
      ]}
    />
  ) : (
    <Texts title="The error" texts={[[found.error.code, found.error.message]]} />
  );
}
