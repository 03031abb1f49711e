/** The Scaling page: latency, load and machines over time, each decision with its reason, the objectives. */
import { getCluster, getScaling, getScalingHistory } from '@stormglass/client';
import type { ScalingHistory, ScalingStatus } from '@stormglass/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { ClusterPage } from '../../base/page/ClusterPage.tsx';
import { GetACluster } from '../dashboard/GetACluster.tsx';
import { Headline } from '../dashboard/Headline.tsx';
import { costText, NO_COST, silenceOf, takeOverText } from '../dashboard/outages.ts';
import { periodOf } from '../dashboard/time-axis.ts';
import { useClusterHistory } from '../dashboard/use-cluster-history.ts';
import { useSpan } from '../dashboard/use-span.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { timeText } from '../../base/text/time-text.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { Charts } from './Charts.tsx';
import { Objectives } from './Objectives.tsx';
import { plotsOf } from './plots.ts';
import {
  type DecisionRow,
  decisionRowsOf,
  figureText,
  headlineOf,
  subjectText,
  tightestOf,
} from './scaling-view.ts';
import { Settings } from './Settings.tsx';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Scaling.module.css';

const HISTORY_INTERVAL_MS = 5_000;
const OUTAGES_SHOWN_MAX = 5;

export function ScalingScreen() {
  return (
    <ClusterPage place="Scaling">
      {useHasRole('owner') ? (
        <Loading />
      ) : (
        <p className={page['empty']}>Only the owner of this server sees how it scales.</p>
      )}
    </ClusterPage>
  );
}

function Loading() {
  const backend = useBackend();
  const status = useRequest(['scaling'], () => getScaling(backend), POLL_INTERVAL_MS);
  const cluster = useRequest(['kind of cluster'], () => getCluster(backend));
  const history = useRequest(
    ['scaling history'],
    () => getScalingHistory(backend),
    HISTORY_INTERVAL_MS,
  );
  return (
    <>
      <RetryNotice problem={status.problem ?? history.problem} />
      {status.value !== undefined &&
        history.value !== undefined &&
        (cluster.value ?? cluster.problem) !== undefined && (
          <Scaling
            status={status.value}
            history={history.value}
            isSingle={cluster.value !== undefined && cluster.value.epoch === undefined}
          />
        )}
    </>
  );
}

/** The policy's sentences put names between backticks. */
function Sentence({ text }: { readonly text: string }) {
  return text.split('`').map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
}

interface ScalingProps {
  readonly status: ScalingStatus;
  readonly history: ScalingHistory;
  readonly isSingle: boolean;
}

function Scaling({ status, history, isSingle }: ScalingProps) {
  const { machines, wanted, why, unmet, objectives, settings } = status;
  const { spanMs, control } = useSpan();
  const [chosen, setChosen] = useState<string>();
  const objective = objectives.find(({ of }) => of === chosen) ?? tightestOf(objectives);
  const [first, last] = [history.samples[0], history.samples.at(-1)];
  const now = nowOf(useBackend());
  const past = useClusterHistory();
  const known = past.outages.map((outage) => ({ outage, ...silenceOf(outage, now.getTime()) }));
  const period = periodOf(
    Date.parse(first?.at ?? '') || 0,
    Math.max(Date.parse(last?.at ?? '') || 0, ...known.map(({ toMs }) => toMs)),
    spanMs,
  );
  const outages = known.filter(({ toMs }) => toMs >= period.fromMs);
  const samples = history.samples.filter(({ at }) => Date.parse(at) >= period.fromMs);
  const decisions = decisionRowsOf(history.decisions, period);
  return (
    <>
      <Headline
        text={headlineOf(status)}
        figure={countText(machines, 'machine')}
        details={`${wanted} wanted · ${figureText(last?.callsPerSecond ?? 0)} calls a second`}
      />
      {unmet.map((text) => (
        <Notice key={text} tone="warning" data-testid="unmet">
          <Sentence text={text} />
        </Notice>
      ))}
      <div className={dashboard['columns']}>
        <section className={dashboard['panel']} aria-label="Over time">
          <div className={page['line']}>
            <h3 className={`${page['heading']} ${styles['grow']}`}>Over time</h3>
            {objective !== undefined && objectives.length > 1 && (
              <Select
                label="Objective shown"
                isLabelHidden
                size="small"
                choices={objectives.map(({ of }) => ({ id: of, label: subjectText(of) }))}
                value={objective.of}
                onChange={setChosen}
              />
            )}
            {control}
          </div>
          {last === undefined ? (
            <p className={page['empty']}>The first measurement comes within 15 seconds.</p>
          ) : (
            <Charts plots={plotsOf(samples, objective, past)} {...{ decisions, outages, period }} />
          )}
          {outages.length > 0 && (
            <ul className={styles['outages']} aria-label="Outages">
              {outages.slice(-OUTAGES_SHOWN_MAX).map(({ outage, fromMs }) => (
                <li key={fromMs}>
                  <b>{timeText(fromMs, now)}</b> {takeOverText(outage)}.{' '}
                  {costText(outage) || NO_COST}.
                </li>
              ))}
            </ul>
          )}
        </section>
        <div className={page['stack']}>
          <section className={dashboard['panel']} aria-label="Decisions">
            <h3 className={page['heading']}>Why {countText(wanted, 'machine')}</h3>
            <p>
              <Sentence text={why} />
            </p>
            {isSingle && <GetACluster />}
            <h3 className={page['heading']}>Decisions</h3>
            <Decisions decisions={decisions} />
          </section>
          <Settings settings={settings} isSingle={isSingle} />
        </div>
      </div>
      <Objectives objectives={objectives} />
    </>
  );
}

function Decisions({ decisions }: { readonly decisions: readonly DecisionRow[] }) {
  const now = nowOf(useBackend());
  if (decisions.length === 0) return <p className={page['quiet']}>None in this time.</p>;
  return (
    <ol className={dashboard['entries']} tabIndex={0} aria-label="Decisions, newest first">
      {decisions.toReversed().map(({ number, atMs, title, why, key }) => (
        <li key={number}>
          <p className={dashboard['entry']}>
            <span className={styles['number']}>{number}</span>
            <b>
              {key !== undefined && <Link href={keyAddress(key)}>{key}</Link>} {title}
            </b>
            <time>{timeText(atMs, now)}</time>
          </p>
          <Sentence text={why} />
        </li>
      ))}
    </ol>
  );
}
