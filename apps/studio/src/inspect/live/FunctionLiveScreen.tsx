/** The Live view of a function: its direct runs of the last minutes, pictured as a DAG of one node. */
import { getFunction } from '@stormglass/client';
import { useMemo, useState } from 'react';
import { Link, Redirect } from 'wouter';
import { functionAddress, subjectRunsAddress } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectScreen } from '../../base/page/SubjectScreen.tsx';
import { ToLab } from '../../base/page/SubjectTabs.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { followedKeyOf } from './key-versions.ts';
import { KeyVersions } from './KeyVersions.tsx';
import { LiveSummary } from './LiveSummary.tsx';
import { SpanSelect, useSpan } from './SpanSelect.tsx';
import { TrafficPicture } from './TrafficPicture.tsx';
import { useFigures } from './use-figures.ts';
import styles from './Live.module.css';

const NO_DRAFT = { isOpen: false, isDraft: false };

const NoTraffic = ({ name }: { readonly name: string }) => (
  <section className={styles['panel']} aria-label="No traffic" data-region>
    <h2>Call {name}, and watch the caches warm up</h2>
    <p>
      Runs from endpoints, schedules and programs travel through the picture. Calls that a DAG or
      another function makes are counted with their own run, and not here.
    </p>
    <Link href={subjectRunsAddress({ kind: 'function', name })}>Earlier runs</Link>
  </section>
);

export function FunctionLiveScreen({ name }: { readonly name: string }) {
  const backend = useBackend();
  const subject = { kind: 'function', name } as const;
  const span = useSpan();
  const { value, problem } = useRequest(['live function', name], () => getFunction(backend, name));
  const figures = useFigures(subject, Number(span), NO_DRAFT);
  const [chosen, choose] = useState<string>();
  const dag = useMemo(() => ({ nodes: [{ id: name, function: name }], edges: [] }), [name]);
  useCommandKeys({ leave: () => changeQuery({ present: undefined }) });
  usePageTitle(`Traffic of ${name}`);
  if (problem !== undefined && (value === undefined || problem.status === 404)) {
    return (
      <Page title={`Traffic of ${name}`} section="Functions">
        <RetryNotice problem={problem} />
        <Link href="/functions">All functions</Link>
      </Page>
    );
  }
  if (value !== undefined && value.name !== name)
    return <Redirect replace to={`${functionAddress(value.name)}/live`} />;
  const { traffic, lostKey } = figures;
  const keys = traffic?.keys ?? [];
  const followed = followedKeyOf(keys, [chosen, lostKey]);
  return (
    <SubjectScreen
      subject={subject}
      current="Live"
      actions={
        <>
          {value?.language !== 'python' && <ToLab function={name} />}
          <SpanSelect span={span} />
        </>
      }
    >
      <main className={styles['main']}>
        <LiveSummary figures={figures} />
        <div className={styles['room']} data-region>
          <TrafficPicture dag={dag} traffic={traffic} followed={followed} />
        </div>
        <div className={styles['side']}>
          {traffic?.runs === 0 && <NoTraffic name={name} />}
          {traffic && followed && keys.some(({ versions = [] }) => versions.length > 0) && (
            <KeyVersions traffic={traffic} followed={followed} onFollow={choose} />
          )}
        </div>
      </main>
    </SubjectScreen>
  );
}
