/** Follows a version of a key: what it may have influenced, or where it came from. */
import { getInvocation, getReach } from '@stormglass/client';
import type { Reach, ReachQuery } from '@stormglass/contract';
import { Check, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { Link, useSearchParams } from 'wouter';
import { keyAddress, listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { useCancellable } from '../../base/backend/use-cancellable.ts';
import { Page } from '../../base/page/Page.tsx';
import { cutText } from '../../base/run/compare/difference-text.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { timeText } from '../../base/text/time-text.ts';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import across from './Across.module.css';
import styles from './Reach.module.css';
import {
  commandOf,
  type Group,
  idOfGroup,
  labelOf,
  leadingGroup,
  skipOf,
  totalsOf,
} from './reach-view.ts';
import { ReachPicture } from './ReachPicture.tsx';
import { ReachRows } from './ReachRows.tsx';
import { Waiting } from './Waiting.tsx';

const DIRECTIONS = { back: 'Where it came from', forward: 'What it reached' } as const;

function Headline({ reach, isBack }: { readonly reach: Reach; readonly isBack: boolean }) {
  const { key, etag, preview } = reach.origin;
  const group = leadingGroup(reach, isBack);
  const [method = '', ...path] = group ? labelOf(group).split(' ') : [];
  const count = reach.groups
    .filter((one) => one.kind === group?.kind && one.group === group.group)
    .reduce((sum, one) => sum + one.count, 0);
  return (
    <h2>
      <Link href={keyAddress(key, etag)} className={styles['subject'] ?? ''} title={key}>
        <code>{cutText(key, 40)}</code>
      </Link>
      {preview !== undefined && preview.length <= 20 && ` = ${preview}`}{' '}
      {group === undefined &&
        (isBack ? 'was written by no recorded run' : 'reached no recorded run')}
      {group !== undefined && (isBack ? 'came from ' : 'reached ')}
      {group !== undefined && (
        <em>
          {isBack
            ? group.group
            : group.kind === 'run'
              ? `${countText(count, 'run')} of ${group.group}`
              : `${countText(count, method)} to `}
          {!isBack && group.kind === 'request' && <code>{cutText(path.join(' '), 40)}</code>}
        </em>
      )}
      .
    </h2>
  );
}

function Writer({ invocation }: { readonly invocation: string }) {
  const backend = useBackend();
  const { value: run } = useSnapshot(['run', invocation], () => getInvocation(backend, invocation));
  return run === undefined ? (
    'A run'
  ) : (
    <Link href={listedRunAddress(run)}>{subjectOf(run).name}</Link>
  );
}

function Summary({ reach, isBack }: { readonly reach: Reach; readonly isBack: boolean }) {
  const now = nowOf(useBackend());
  const { steps, runs, keys, requests } = totalsOf(reach);
  const { invocation, at, replacedAt } = reach.origin;
  return (
    <p>
      {steps > 0 && (
        <>
          In {countText(steps, 'step')} it may {isBack ? 'depend on' : 'have influenced'}{' '}
          <strong>{countText(runs, 'run')}</strong>, <strong>{countText(keys, 'key')}</strong> and{' '}
          <strong>{countText(requests, 'request')}</strong>.{' '}
        </>
      )}
      {at !== undefined && (
        <>
          {invocation === undefined ? (
            'It was written outside a run'
          ) : (
            <>
              <Writer invocation={invocation} /> wrote it
            </>
          )}{' '}
          at {timeText(at, now)}
          {replacedAt !== undefined &&
            `, and it stood for ${durationText((Date.parse(replacedAt) - Date.parse(at)) * 1_000)}`}
          .
        </>
      )}
    </p>
  );
}

function Aside({ reach, query }: { readonly reach: Reach; readonly query: ReachQuery }) {
  const { gaps } = reach;
  const command = commandOf(reach, query);
  return (
    <aside className={styles['aside']} aria-label="Gaps and the command">
      <h3 data-gaps={gaps.length > 0 || undefined}>
        {gaps.length === 0 ? (
          <Check size={16} aria-hidden />
        ) : (
          <TriangleAlert size={16} aria-hidden />
        )}
        {gaps.length === 0 ? 'The history has no gap' : 'It may have reached more'}
      </h3>
      {gaps.map(({ detail }) => (
        <p key={detail}>{detail}</p>
      ))}
      <p>
        {gaps.length === 0 && 'Every run that could matter has its whole trace. '}What callers
        passed on cannot be followed.
      </p>
      <h3>
        For a repair script <CopyButton text={command} label="Copy the command" />
      </h3>
      <p>One line of JSON for each row.</p>
      <pre>{command}</pre>
    </aside>
  );
}

export function ReachScreen() {
  const backend = useBackend();
  const [address, setAddress] = useSearchParams();
  const [chosenId, setChosenId] = useState<string>();
  const isBack = address.get('direction') === 'back';
  const skip = address.getAll('skip');
  const query: ReachQuery = {
    key: address.get('key') ?? '',
    etag: address.get('etag') ?? undefined,
    direction: isBack ? 'back' : undefined,
    skip,
  };
  const { value: reach, ...request } = useCancellable(JSON.stringify(query), (signal) =>
    getReach(backend, query, { signal }),
  );
  const change = (name: string, values: readonly string[]): void => {
    const next = new URLSearchParams([...address].filter(([other]) => other !== name));
    for (const value of values) next.append(name, value);
    setAddress(next);
  };
  const chosen =
    reach &&
    (reach.groups.find((group) => idOfGroup(group) === chosenId) ?? leadingGroup(reach, isBack));
  const toSkip = reach && chosen && skipOf(chosen, reach);
  return (
    <Page title={`The reach of ${query.key}`} section="Keys" hasOwnHeading>
      <Waiting what="Searching the history" request={request} />
      {reach && (
        <>
          <div className={across['head']}>
            <div>
              <Headline reach={reach} isBack={isBack} />
              <Summary reach={reach} isBack={isBack} />
            </div>
            <div className={styles['directions']} role="group" aria-label="Direction">
              {(['back', 'forward'] as const).map((direction) => (
                <button
                  key={direction}
                  type="button"
                  aria-pressed={isBack === (direction === 'back')}
                  onClick={() => change('direction', direction === 'back' ? [direction] : [])}
                >
                  {DIRECTIONS[direction]}
                </button>
              ))}
            </div>
          </div>
          <ReachPicture
            {...{ reach, isBack, chosen }}
            skipped={skip}
            onChoose={(group: Group) => setChosenId(idOfGroup(group))}
            onFollow={(name) =>
              change(
                'skip',
                skip.filter((other) => other !== name),
              )
            }
          />
          <div className={styles['below']}>
            {chosen && (
              <ReachRows
                key={idOfGroup(chosen)}
                reach={reach}
                group={chosen}
                onSkip={toSkip === undefined ? undefined : () => change('skip', [...skip, toSkip])}
              />
            )}
            <Aside reach={reach} query={query} />
          </div>
        </>
      )}
    </Page>
  );
}
