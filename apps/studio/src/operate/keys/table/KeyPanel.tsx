/** One key beside the table: its value, and what its last versions changed. */
import { getKeyHistory } from '@stormglass/client';
import type { KeyDetail, KeyHistory } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { ArrowRight, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../../base/address/addresses.ts';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../../base/backend/backend.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { originText } from '../../../base/clock-glyph/clock-entries.ts';
import { captionOf } from '../../../base/clock-glyph/vector-order.ts';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { RetryNotice } from '../../../base/page/RetryNotice.tsx';
import { bytesText, countText } from '../../../base/text/format-amount.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { shortValue, valueWithin } from '../../../base/text/short-value.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { IconButton } from '../../../base/ui/Button.tsx';
import { ValueText } from '../../../base/ui/ValueText.tsx';
import { ExpiryBadge } from '../ExpiryBadge.tsx';
import { groupsOf, holdersOf, isBeforeRewrite, REWRITTEN, type KeyRow } from '../key-rows.ts';
import { KeyActions } from '../KeyActions.tsx';
import { MomentLink } from '../MomentLink.tsx';
import { useKey } from '../use-key.ts';
import { valueText } from '../value-text.ts';
import { changeText, isRecord } from './columns.ts';
import page from '../../../base/page/Page.module.css';
import styles from './Table.module.css';

const VERSIONS_MAX = 5;
const FIELDS_MAX = 40;
const FIELD_LENGTH_MAX = 200;
const TEXT_LENGTH_MAX = 4_000;

function Value({ detail }: { readonly detail: KeyDetail }) {
  const fields =
    isRecord(detail.value) && detail.siblings.length <= 1 ? Object.entries(detail.value) : [];
  if (fields.length === 0 || fields.length > FIELDS_MAX)
    return (
      <pre className={styles['value']} tabIndex={0}>
        <ValueText json={valueText(detail)} lengthMax={TEXT_LENGTH_MAX} />
      </pre>
    );
  return (
    <dl className={styles['value']} tabIndex={0}>
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd data-type={typeof value}>{valueWithin(JSON.stringify(value), FIELD_LENGTH_MAX)}</dd>
        </div>
      ))}
    </dl>
  );
}

function PastVersions({ history }: { readonly history: KeyHistory }) {
  const backend = useBackend();
  const { key, versions, cursor } = history;
  const groups = groupsOf(versions, []).toReversed();
  const whatOf = ({ entry, preview }: KeyRow): string => {
    if (entry?.siblings === 0) return entry.expired === true ? 'expired' : 'deleted';
    const before = versions.find(({ etag }) => entry?.replaces.includes(etag));
    return (
      (entry?.siblings === 1 ? changeText(before?.value, entry.value) : undefined) ??
      shortValue(preview ?? '…')
    );
  };
  const newest = holdersOf(history).filter(({ state }) => state === 'newest');
  if (groups.length === 0) return null;
  return (
    <>
      <h3 className={page['heading']}>
        {cursor !== undefined && 'The newest '}
        {countText(versions.length, 'version')}
      </h3>
      <VersionTable
        isList
        headings={['']}
        title={`Versions of ${key}`}
        groups={groups.map((rows, at) => ({
          divider: isBeforeRewrite(groups, at) ? REWRITTEN : undefined,
          kind: rows.length > 1 ? 'compared' : undefined,
          caption: captionOf(rows.map(({ version }) => ({ name: '', version }))),
          rows: rows.map((row) => ({
            version: row.version,
            writer: row.writer,
            details: [
              <span key="what" className={styles['version']}>
                <code>{whatOf(row)}</code>{' '}
                <small>
                  {timeText(row.at, nowOf(backend))}
                  {row.by.invocation !== undefined && (
                    <>
                      {' '}
                      ·{' '}
                      <MomentLink
                        name={key}
                        moment={{ ...row.by, invocation: row.by.invocation }}
                      />
                    </>
                  )}
                </small>
              </span>,
            ],
          })),
        }))}
      />
      {newest.length > 0 && (
        <p className={page['quiet']}>
          The newest is in{' '}
          {namesText(newest.map(({ name }) => name.replace(/^./u, (first) => first.toLowerCase())))}
          .
        </p>
      )}
    </>
  );
}

/** @param bytes the key's size, if it is on the page */
export function KeyPanel({
  name,
  bytes,
}: {
  readonly name: Key;
  readonly bytes: number | undefined;
}) {
  const backend = useBackend();
  const panel = useRef<HTMLElement>(null);
  const { value: now, problem } = useKey(name);
  const detail = now?.detail;
  const { value: history } = useRequest(['key versions', name], () =>
    getKeyHistory(backend, name, { limit: VERSIONS_MAX }),
  );
  useEffect(() => {
    panel.current?.focus({ preventScroll: true });
    panel.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const siblings = detail?.siblings.length ?? 0;
  const facts = detail && [
    siblings > 1 ? `${siblings} concurrent values` : detail.kind,
    bytes === undefined ? '' : bytesText(bytes),
    originText(detail.version),
  ];
  return (
    <aside ref={panel} tabIndex={-1} aria-label="The chosen key" className={styles['panel']}>
      <header>
        <h2>
          <code>{name}</code>
        </h2>
        <IconButton label="Close" onPress={() => changeQuery({ key: undefined })}>
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      <RetryNotice problem={problem} />
      {detail !== undefined && <Value detail={detail} />}
      {now !== undefined && (
        <>
          <p className={page['quiet']}>
            {facts?.filter((fact) => fact !== '').join(' · ') ?? 'It is absent.'}{' '}
            <ExpiryBadge expiresAt={detail?.expiresAt} />
          </p>
          <div className={page['line']}>
            <KeyActions name={name} detail={detail} />
          </div>
        </>
      )}
      {history !== undefined && <PastVersions history={history} />}
      <Link href={keyAddress(name)} className={styles['toPage'] ?? ''}>
        Open the key’s page <ArrowRight size={15} aria-hidden />
      </Link>
    </aside>
  );
}
