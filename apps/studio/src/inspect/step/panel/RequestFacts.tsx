/** A `fetch` in the Why tab: how it ended, and the request beside its answer. */
import type { RecordOf } from '@stormglass/contract';
import { use } from 'react';
import { BackendContext } from '../../../base/backend/backend.ts';
import { Exchange } from '../../../base/run/requests/Exchanges.tsx';
import { fetchExplanation } from '../../../base/text/fetch-text.ts';
import { Section } from './Section.tsx';
import styles from './Panel.module.css';

export function RequestFacts({ record }: { readonly record: RecordOf<'fetch.finished'> }) {
  const { node, method, url, seq } = record;
  const hasServer = use(BackendContext) !== undefined;
  return (
    <Section title={`What ${node} asks for`}>
      <p className={styles['why']} tabIndex={-1} data-why>
        {fetchExplanation(record)}
      </p>
      {hasServer ? (
        <Exchange key={seq} fetch={record} />
      ) : (
        <figure className={styles['text']}>
          <pre tabIndex={0}>
            {method} {url}
          </pre>
        </figure>
      )}
    </Section>
  );
}
