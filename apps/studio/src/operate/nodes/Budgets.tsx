/** How full the cluster's budgets are, and the work that it has promised and not done yet. */
import {
  budgetNamed,
  type BudgetStatus,
  type ClusterStatus,
  fullestOf,
  workNamed,
  type WorkStatus,
} from '@stormglass/contract';
import { ageText, bytesText } from '../../base/text/format-amount.ts';
import { Meter } from '../dashboard/Meter.tsx';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Budgets.module.css';

const numberText = (count: number): string => count.toLocaleString('en');

function BudgetRow({
  budget,
  namesMachine,
}: {
  readonly budget: BudgetStatus;
  readonly namesMachine: boolean;
}) {
  const { name, used, limit, of, machine, keepsMs = 0, isNearlyFull } = budget;
  const { title = name, unit, atLimit, remedy } = budgetNamed(name) ?? {};
  const textOf = unit === 'bytes' ? bytesText : numberText;
  const notes = [
    namesMachine && used > 0 && machine,
    of,
    used > limit / 2 && keepsMs >= 2_000 && `reaches back ${ageText(keepsMs)}`,
  ].filter(Boolean);
  return (
    <li
      data-testid={`budget-${name}`}
      data-warning={isNearlyFull}
      title={atLimit && `At the limit: ${atLimit}`}
    >
      <span>
        {title} {notes.length > 0 && <span className={page['quiet']}>{notes.join(', ')}</span>}
      </span>
      <Meter share={used / limit}>{`${textOf(used)} of ${textOf(limit)}`}</Meter>
      {isNearlyFull && <p>Nearly full. {remedy}</p>}
    </li>
  );
}

function WorkRow({ work: { name, count, oldestMs = 0, isLate } }: { readonly work: WorkStatus }) {
  const { title = name, late } = workNamed(name) ?? {};
  return (
    <li data-testid={`work-${name}`} data-warning={isLate}>
      <span>{title}</span>
      <span className={styles['amount']}>
        {oldestMs >= 2_000 && <span className={page['quiet']}>oldest {ageText(oldestMs)}</span>}
        {numberText(count)}
      </span>
      {isLate && <p>Late. {late?.remedy}</p>}
    </li>
  );
}

function backupText({ lastBackupAt }: ClusterStatus, nowMs: number): string {
  if (lastBackupAt === undefined) return 'none yet';
  const ageMs = nowMs - Date.parse(lastBackupAt);
  return ageMs < 2_000 ? 'just now' : `${ageText(ageMs)} ago`;
}

function upgradeText({ endsAt }: NonNullable<ClusterStatus['upgrade']>, nowMs: number): string {
  if (endsAt === undefined) return 'waits for an older machine';
  return `ends in ${ageText(Math.max(2_000, Date.parse(endsAt) - nowMs))}`;
}

function Maintenance({ status, nowMs }: BudgetsProps) {
  const { version, engine, upgrade } = status;
  const rows = [
    ['Release', version],
    ['Upgrade', upgrade && upgradeText(upgrade, nowMs)],
    ['Last backup', engine === undefined ? backupText(status, nowMs) : undefined],
  ].filter(([, text]) => text !== undefined);
  return (
    <section className={dashboard['panel']} aria-label="Maintenance">
      <h4>Maintenance</h4>
      <ul className={styles['rows']}>
        {rows.map(([label, text]) => (
          <li key={label}>
            <span>{label}</span>
            <span>{text}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface BudgetsProps {
  readonly status: ClusterStatus;
  readonly nowMs: number;
}

/** A budget that each machine has is shown once, for the fullest. */
export function Budgets({ status, nowMs }: BudgetsProps) {
  const { budgets = [], work, machines = [] } = status;
  const fullest = [...new Set(budgets.map(({ name }) => name))].flatMap((name) => {
    const all = budgets.filter((budget) => budget.name === name);
    return all.find(({ isNearlyFull }) => isNearlyFull) ?? fullestOf(all) ?? [];
  });
  if (fullest.length === 0) return null;
  return (
    <div className={styles['panels']}>
      <section className={dashboard['panel']} aria-label="Budgets">
        <h4>Budgets</h4>
        <ul className={styles['rows']}>
          {fullest.map((budget) => (
            <BudgetRow key={budget.name} budget={budget} namesMachine={machines.length > 1} />
          ))}
        </ul>
      </section>
      {work !== undefined && (
        <div className={styles['stack']}>
          <section className={dashboard['panel']} aria-label="Pending work">
            <h4>Pending work</h4>
            <ul className={styles['rows']}>
              {work.map((task) => (
                <WorkRow key={task.name} work={task} />
              ))}
            </ul>
          </section>
          <Maintenance status={status} nowMs={nowMs} />
        </div>
      )}
    </div>
  );
}
