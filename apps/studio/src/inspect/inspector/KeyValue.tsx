/**
 * Fetches a key's full value, since events hold only a preview. The store has only the current version, so
 * the caption says whether that is the one the run saw.
 */
import { type ApiResult, getKey } from '@stormglass/client';
import { compareVersions, type KeyDetail, type VersionVector } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { VersionTable } from '../../base/clock-glyph/VersionTable.tsx';
import { writtenText } from '../../base/run/marks/written-text.ts';
import { ValueText } from '../../base/ui/ValueText.tsx';
import styles from './Inspector.module.css';

const ORDER_WORDS = { before: 'older', after: 'newer', concurrent: 'concurrent' };

interface KeyValueProps {
  readonly keyName: Key;
  readonly version: VersionVector;
}

export function KeyValue({ keyName, version }: KeyValueProps) {
  const backend = useBackend();
  const [response, setResponse] = useState<ApiResult<KeyDetail> | undefined>();
  useEffect(() => {
    let isCurrent = true;
    void getKey(backend, keyName).then((next) => {
      if (isCurrent) setResponse(next);
    });
    return () => {
      isCurrent = false;
    };
  }, [backend, keyName]);

  if (response === undefined) return <p className={styles['quiet']}>Asking the store…</p>;
  if (!response.ok) {
    const isAbsent = response.problem.type === 'key-not-found';
    return (
      <p className={styles['quiet']}>
        {isAbsent ? 'The key is absent from the store now.' : response.problem.detail}
      </p>
    );
  }
  const { value, siblings } = response.value;
  const ordering = compareVersions(response.value.version, version);
  return (
    <figure className={styles['value']}>
      <figcaption className={styles['caption']}>
        {ordering === 'same' ? (
          <span className={styles['quiet']}>
            the {siblings.length > 1 ? 'values' : 'value'} of this version
          </span>
        ) : (
          <>
            <span className={styles['quiet']}>the store now, {ORDER_WORDS[ordering]}:</span>
            <VersionTable
              title={`Versions of ${keyName}`}
              groups={[
                {
                  kind: 'compared',
                  rows: [
                    { label: 'This run', version },
                    { label: 'Store', version: response.value.version, holder: 'store' },
                  ],
                },
              ]}
            />
          </>
        )}
      </figcaption>
      {siblings.length > 1 ? (
        siblings.map((sibling) => (
          <div key={`${sibling.writer} ${sibling.timestamp}`} data-testid="sibling">
            <p className={styles['quiet']}>{writtenText(sibling, nowOf(backend))}</p>
            <Json value={sibling.value} />
          </div>
        ))
      ) : (
        <Json value={value} />
      )}
    </figure>
  );
}

function Json({ value }: { readonly value: unknown }) {
  return (
    <pre className={styles['json']} tabIndex={0}>
      <ValueText json={JSON.stringify(value, undefined, 2) ?? 'nothing'} />
    </pre>
  );
}
