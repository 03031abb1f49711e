/** The past of the machines: their lanes, and the list of what happened. */
import type { ClusterChange, ClusterHistory, ClusterStatus, Outage } from '@stormglass/contract';
import { costText, NO_COST, periodAround, silenceOf, takeOverText } from '../dashboard/outages.ts';
import { steadyPeriodOf } from '../dashboard/time-axis.ts';
import { useSpan } from '../dashboard/use-span.tsx';
import { timeText } from '../../base/text/time-text.ts';
import {
  type MachineEvent,
  machineEventText,
  lanesOf,
  latestChangeText,
} from './machine-events.ts';
import { Lanes } from './Lanes.tsx';
import { isWorkerEnd } from '../../base/backend/worker-ends.ts';
import { RestartedRuns } from '../cluster/RestartedRuns.tsx';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Nodes.module.css';

/** Room before the first event, so that its lane is seen to lead up to it. */
const LEAD_IN_MS = 10_000;

/** Each one searches the runs. */
const WORKER_ENDS_MAX = 20;

interface OverTimeProps {
  readonly status: ClusterStatus;
  readonly history: ClusterHistory;
  readonly events: readonly MachineEvent[];
  /** The outage that the headline tells of. */
  readonly recentOutage: Outage | undefined;
  readonly nowMs: number;
}

export function OverTime({ status, history, events, recentOutage, nowMs }: OverTimeProps) {
  const last = history.outages.at(-1);
  const { spanMs, isFocused, control } = useSpan(
    last && {
      id: last.silentAt,
      label: `Outage of ${last.machine}`,
      isDefault: recentOutage !== undefined,
    },
  );
  const firstMs = Math.min(
    events[0]?.atMs ?? Date.parse(status.startedAt),
    ...history.outages.map(({ silentAt }) => Date.parse(silentAt)),
  );
  const span = steadyPeriodOf(firstMs - LEAD_IN_MS, nowMs, spanMs);
  const period = isFocused && last !== undefined ? periodAround(last, nowMs) : span;
  const outagesSince = (fromMs: number) =>
    history.outages.filter((outage) => silenceOf(outage, nowMs).toMs >= fromMs);
  const listedFromMs = Math.min(span.fromMs, period.fromMs);
  const listed = events.filter(({ atMs }) => atMs >= listedFromMs);
  const ends = history.changes.filter(
    (one) => isWorkerEnd(one) && Date.parse(one.at) >= listedFromMs,
  );
  const outages = outagesSince(period.fromMs);
  const members = (status.machines ?? [])
    .filter(({ state }) => state !== 'joining')
    .map(({ id }) => id);
  return (
    <div className={dashboard['columns']}>
      <section className={dashboard['panel']} aria-label="Machines over time">
        <div className={page['line']}>
          <h3 className={`${page['heading']} ${styles['grow']}`}>
            {isFocused && last !== undefined
              ? takeOverText(last)
              : (latestChangeText(listed) ?? 'Over time')}
          </h3>
          {control}
        </div>
        <Lanes
          lanes={lanesOf({ events, outages, members, nowMs }, period)}
          {...{ outages, period, nowMs }}
        />
        {outages.length > 0 && !history.countsCutOff && (
          <p className={page['quiet']}>
            Calls that a lost machine had received directly are not counted. Only their callers and
            the load balancer saw them fail.
          </p>
        )}
      </section>
      <WhatHappened
        ends={ends.slice(-WORKER_ENDS_MAX)}
        events={listed}
        outages={outagesSince(listedFromMs)}
        nowMs={nowMs}
      />
    </div>
  );
}

interface WhatHappenedProps {
  readonly ends: readonly ClusterChange[];
  readonly events: readonly MachineEvent[];
  readonly outages: readonly Outage[];
  readonly nowMs: number;
}

function WhatHappened({ ends, events, outages, nowMs }: WhatHappenedProps) {
  const entries = [
    ...ends.map((end) => ({
      id: `${end.id} ${end.at}`,
      atMs: Date.parse(end.at),
      title: `${end.id} ended and was replaced`,
      details: <RestartedRuns end={end} />,
    })),
    ...events.map((event) => ({
      id: event.id,
      atMs: event.atMs,
      title: machineEventText(event),
      details: [event.epoch !== undefined && `epoch ${event.epoch}`, event.nodes.join(', ')]
        .filter(Boolean)
        .join(' · '),
    })),
    ...outages.map((outage) => ({
      id: `${outage.machine} ${outage.silentAt}`,
      atMs: Date.parse(outage.silentAt),
      title: `${outage.machine} fell silent`,
      details: `${takeOverText(outage)}. ${costText(outage) || NO_COST}.`,
    })),
  ].toSorted((a, b) => a.atMs - b.atMs);
  return (
    <section className={dashboard['panel']} aria-label="What happened">
      <h3 className={page['heading']}>What happened</h3>
      {entries.length === 0 ? (
        <p className={page['quiet']}>
          In this time no machine joined or left, no worker ended, and nothing moved.
        </p>
      ) : (
        <ol
          className={`${dashboard['entries']} ${styles['events']}`}
          tabIndex={0}
          aria-label="Newest first"
        >
          {entries.toReversed().map(({ id, atMs, title, details }) => (
            <li key={id}>
              <p className={dashboard['entry']}>
                <b>{title}</b>
                <time>{timeText(atMs, new Date(nowMs))}</time>
              </p>
              {details}
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
