/** The DAGs and triggers that use a function, and its own newest runs. */
import type { DagDetail } from '@stormglass/contract';
import { Link } from 'wouter';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import {
  dagAddress,
  functionAddress,
  runsAddress,
  triggersAddress,
} from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { callsOf, worstFirst } from '../../inspect/health/health.ts';
import { Marks, RunBars } from '../../inspect/health/HealthCells.tsx';
import { Panel, PanelNote, PanelPair } from '../../inspect/health/Panel.tsx';
import { TriggerTable } from '../../inspect/health/TriggerTable.tsx';
import { useDefinitions, usersOf } from '../../inspect/health/use-definitions.ts';
import { type Health, useHealth } from '../../base/backend/use-health.ts';
import { RunTable } from '../../inspect/runs/RunTable.tsx';
import table from '../../inspect/health/Health.module.css';
import styles from './Function.module.css';

const RUNS_SHOWN = 10;

interface UsingDagsProps {
  readonly name: string;
  readonly dags: readonly DagDetail[];
  readonly health: Health;
}

function UsingDags({ name, dags, health }: UsingDagsProps) {
  const sorted = dags.toSorted((a, b) =>
    worstFirst(health.dags.get(a.name), health.dags.get(b.name)),
  );
  return (
    <div className={styles['users']}>
      <table className={table['table']} aria-label={`DAGs that use ${name}`} data-headless>
        <thead>
          <tr>
            <th>DAG</th>
            <th data-column="users">Nodes</th>
            <th data-column="bars">Runs of the DAG, {HEALTH_SPAN}</th>
            <th data-column="marks">Marks of the DAG</th>
          </tr>
        </thead>
        <tbody>
          {sorted.map(({ name: dag, nodes }) => {
            const [first, ...others] = nodes.filter((node) => node.function === name);
            return (
              <LinkedRow key={dag} href={dagAddress(dag)}>
                <td>
                  <Link href={dagAddress(dag)} className={table['name'] ?? ''}>
                    {dag}
                  </Link>
                </td>
                <td data-column="users" className={table['quiet']}>
                  {others.length === 0 ? `as ${first?.id}` : `in ${others.length + 1} nodes`}
                </td>
                <td data-column="bars">
                  <RunBars row={health.dags.get(dag)} />
                </td>
                <td data-column="marks">
                  <Marks row={health.dags.get(dag)} runs={{ dag, from: health.overview?.from }} />
                </td>
              </LinkedRow>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function OwnRuns({ name, health }: Omit<UsingDagsProps, 'dags'>) {
  const backend = useBackend();
  const { value, problem } = useRequest(
    ['function runs', name],
    () =>
      listNewestRuns(backend, {
        calls: `functions/${name}`,
        limit: RUNS_SHOWN,
        with: 'marks,summary',
      }),
    POLL_INTERVAL_MS,
  );
  const row = health.functions.get(name);
  return (
    <Panel
      title="Runs"
      aside={
        <>
          {row && callsOf(row) > 0 && (
            <>
              <span className={table['quiet']}>
                {row.estimated === true && 'about '}
                {countText(callsOf(row), 'call')} in the {HEALTH_SPAN}
                {callsOf(row) > row.runs && ', with those from other code'}
              </span>
              <Marks
                row={row}
                dags={health.overview?.dags}
                runs={{ function: name, from: health.overview?.from }}
              />
            </>
          )}
          <Link href={runsAddress({ calls: `functions/${name}` })}>All runs</Link>
        </>
      }
    >
      <RetryNotice problem={problem} />
      {value?.invocations.length === 0 ? (
        <PanelNote>No run has called it.</PanelNote>
      ) : (
        <div className={styles['runs']}>
          <RunTable runs={value?.invocations ?? []} isScoped={false} />
        </div>
      )}
    </Panel>
  );
}

export function FunctionUse({ name }: { readonly name: string }) {
  const [definitions, health] = [useDefinitions(), useHealth()];
  const mayChange = useMayChange();
  const { dags, triggers } = usersOf(name, definitions);
  const callers = definitions.functions?.filter(({ invokes }) => invokes?.includes(name)) ?? [];
  return (
    <>
      <RetryNotice problem={definitions.problem} />
      {definitions.dags && definitions.triggers && (
        <PanelPair>
          <Panel title="Used by">
            {dags.length + callers.length === 0 && <PanelNote>No DAG uses it.</PanelNote>}
            {dags.length > 0 && <UsingDags name={name} dags={dags} health={health} />}
            {callers.map((caller) => (
              <PanelNote key={caller.name}>
                The function <Link href={functionAddress(caller.name)}>{caller.name}</Link> invokes
                it.
              </PanelNote>
            ))}
          </Panel>
          <Panel
            title="Triggers"
            aside={
              mayChange && (
                <Link href={triggersAddress({ kind: 'function', name })}>
                  {triggers.length === 0 ? 'Add a trigger' : 'Change'}
                </Link>
              )
            }
          >
            {triggers.length === 0 ? (
              <PanelNote>It has no endpoint and no schedule.</PanelNote>
            ) : (
              <TriggerTable triggers={triggers} health={health} />
            )}
          </Panel>
        </PanelPair>
      )}
      <OwnRuns name={name} health={health} />
    </>
  );
}
