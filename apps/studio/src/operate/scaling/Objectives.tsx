/** The table of the objectives, with the budget of each and the split of its time. */
import { listDags } from '@stormglass/client';
import type { ObjectiveStatus } from '@stormglass/contract';
import { useLocation } from 'wouter';
import { dagSettingsAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Meter } from '../dashboard/Meter.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { budgetText, msText, subjectText, timePartsOf } from './scaling-view.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Scaling.module.css';

function Row({ objective }: { readonly objective: ObjectiveStatus }) {
  const { of, percentile, limitMs, rate, nowMs, isMet, budgetLeft, cause } = objective;
  const parts = timePartsOf(objective);
  return (
    <tr data-testid={`objective-${of}`}>
      <th scope="row" className={styles['subject']}>
        {subjectText(of)}
        <div className={page['quiet']}>
          {of !== 'cluster' && (of.startsWith('dags/') ? 'DAG, ' : 'function, ')}p{percentile} ≤{' '}
          {limitMs} ms
          {rate !== undefined && `, up to ${rate} calls a second`}
        </div>
      </th>
      <td className={isMet ? undefined : dashboard['warning']}>
        <div className={styles['now']}>{nowMs === 0 ? 'no calls' : msText(nowMs)}</div>
        {nowMs > 0 && (isMet ? 'met' : 'missed')}
      </td>
      <td>
        <Meter share={budgetLeft}>{budgetText(budgetLeft)}</Meter>
      </td>
      <td className={styles['time']}>
        <div className={styles['split']} aria-hidden>
          {parts.map(({ part, share }) => (
            <span key={part} data-part={part} style={{ flexGrow: share }} />
          ))}
        </div>
        <ul className={styles['caption']}>
          {parts.map(({ part, ms }) => (
            <li key={part}>
              <span className={styles['swatch']} data-part={part} /> {part} {msText(ms)}
            </li>
          ))}
        </ul>
        {cause !== undefined && <p className={dashboard['warning']}>{cause.replaceAll('`', '')}</p>}
      </td>
    </tr>
  );
}

function DagMenu() {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const dags = useRequest(['dags of objectives'], () => listDags(backend)).value ?? [];
  if (dags.length === 0) return null;
  return (
    <Menu
      label="DAGs"
      items={dags.map(({ name }) => ({ id: name, title: name }))}
      onChoose={(dag) => navigate(dagSettingsAddress(dag))}
    >
      <Button size="small">Set a DAG’s objective…</Button>
    </Menu>
  );
}

export function Objectives({ objectives }: { readonly objectives: readonly ObjectiveStatus[] }) {
  return (
    <section className={dashboard['panel']} aria-label="Objectives">
      <div className={page['line']}>
        <h3 className={`${page['heading']} ${styles['grow']}`}>Objectives</h3>
        <DagMenu />
      </div>
      {objectives.length === 0 ? (
        <p className={page['quiet']}>
          There is none yet. An objective says how long calls may take: all of them, by the settings
          on this page, or those of one DAG or function. A DAG has its <i>Settings</i> above the
          canvas, and a function above its code.
        </p>
      ) : (
        <div className={dashboard['scroller']} tabIndex={0}>
          <table className={`${dashboard['table']} ${styles['objectives']}`}>
            <thead>
              <tr>
                <th>Objective</th>
                <th>Now</th>
                <th>Budget left, of 30 days</th>
                <th>Where the time goes</th>
              </tr>
            </thead>
            <tbody>
              {objectives.map((objective) => (
                <Row key={objective.of} objective={objective} />
              ))}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}
