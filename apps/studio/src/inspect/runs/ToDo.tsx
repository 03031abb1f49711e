/** The groups of runs that somebody has to settle. */
import type { RunGroupList } from '@stormglass/contract';
import { Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { runsAddress, type Subject } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { GroupCard } from './GroupCard.tsx';
import { withGroups } from './to-do-rows.ts';
import page from '../../base/page/Page.module.css';
import styles from './ToDo.module.css';

const EXPANDED_GROUPS = 2;
const GROUPS_NEAR_TOP = 10;

export function ToDo({
  list,
  subject,
}: {
  readonly list: RunGroupList;
  readonly subject?: Subject | undefined;
}) {
  const { group: linked } = useAddressQuery();
  const [path] = useLocation();
  const [shown, setShown] = useState({ list, groups: withGroups([], list) });
  if (shown.list !== list) setShown({ list, groups: withGroups(shown.groups, list) });
  useEffect(() => {
    if (linked === undefined) return;
    document
      .querySelector(`[data-testid="group-${CSS.escape(linked)}"]`)
      ?.scrollIntoView({ block: 'nearest' });
  }, [linked]);
  const settled = (['retried', 'dismissed'] as const).filter((name) => list[name] > 0);
  return (
    <>
      {shown.groups.map((group, at) => (
        <GroupCard
          key={group.id}
          group={group}
          startsExpanded={linked === undefined ? at < EXPANDED_GROUPS : group.id === linked}
          needsPerson={list.hidden !== undefined}
          isNearTop={at < GROUPS_NEAR_TOP}
        />
      ))}
      {shown.groups.length === 0 && (
        <p className={page['empty']}>
          Runs that wait for an answer, have failed or need attention appear here, grouped by cause.
        </p>
      )}
      {list.omitted > 0 && (
        <Notice tone="info">
          {countText(list.omitted, 'smaller group')} will follow as these are settled.
        </Notice>
      )}
      {!list.exact && (
        <Notice tone="warning">Only the newest 500,000 failed runs are counted.</Notice>
      )}
      {(list.hidden ?? 0) > 0 && (
        <p className={styles['settled']}>
          {countText(list.hidden ?? 0, 'failure is', 'failures are')} not shown: a handler cleaned
          up, or the platform refused the call.
          {(list.concerns ?? 0) > 0 &&
            ' Such a run is still listed if it needs attention for another reason.'}
          <Link href={`${path}?view=to-do&hidden=1`}>Show all</Link>
        </p>
      )}
      {settled.length > 0 && (
        <p className={styles['settled']}>
          <Check size={15} aria-hidden data-tone="good" />
          Settled:
          {settled.map((name) => (
            <Link
              key={name}
              href={runsAddress({
                ...(subject && { [subject.kind]: subject.name }),
                [name]: true,
                ...(name === 'dismissed' && { status: 'failed,succeeded' }),
              })}
            >
              {list[name].toLocaleString('en')} {name}
            </Link>
          ))}
        </p>
      )}
    </>
  );
}
