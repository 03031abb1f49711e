/** Endpoints and schedules with their health, the worst first. */
import type { TriggerDetail } from '@stormglass/contract';
import { Link } from 'wouter';
import { nearestRunText, targetOf, triggerText } from '../../author/triggers/trigger-texts.ts';
import { useNow } from '../../author/triggers/use-triggers.ts';
import { subjectAddress, triggersAddress } from '../../base/address/addresses.ts';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { worstFirst } from './health.ts';
import { Marks, RunBars } from './HealthCells.tsx';
import type { Health } from '../../base/backend/use-health.ts';
import styles from './Health.module.css';

function stateText(trigger: TriggerDetail, now: Date): string | undefined {
  if (!trigger.enabled) return 'switched off';
  return trigger.nextRunAt && `next ${nearestRunText(trigger, undefined, now)}`;
}

interface TriggerTableProps {
  readonly triggers: readonly TriggerDetail[];
  readonly health: Health;
  readonly rowsMax?: number;
}

export function TriggerTable({ triggers, health, rowsMax }: TriggerTableProps) {
  const now = useNow();
  const sorted = triggers.toSorted((a, b) =>
    worstFirst(health.triggers.get(a.name), health.triggers.get(b.name)),
  );
  return (
    <table className={styles['table']} aria-label="Endpoints and schedules" data-headless>
      <thead>
        <tr>
          <th>Trigger</th>
          <th data-column="users">Runs</th>
          <th data-column="bars">Runs, {HEALTH_SPAN}</th>
          <th data-column="marks">Marks</th>
        </tr>
      </thead>
      <tbody>
        {sorted.slice(0, rowsMax).map((trigger) => {
          const { name } = trigger;
          const [target, row] = [targetOf(trigger), health.triggers.get(name)];
          const href = triggersAddress(target, { trigger: name });
          return (
            <LinkedRow key={name} href={href} testId={`trigger-${name}`}>
              <td>
                <Link href={href} className={styles['plain'] ?? ''} title={name}>
                  <code>{triggerText(trigger, now)}</code>
                </Link>
              </td>
              <td data-column="users">
                <Link href={subjectAddress(target)} className={styles['plain'] ?? ''}>
                  {target.name}
                </Link>
              </td>
              <td data-column="bars">
                <RunBars row={row} />
              </td>
              <td data-column="marks">
                <Marks row={row} runs={{ trigger: name, from: health.overview?.from }}>
                  {stateText(trigger, now)}
                </Marks>
              </td>
            </LinkedRow>
          );
        })}
      </tbody>
    </table>
  );
}
