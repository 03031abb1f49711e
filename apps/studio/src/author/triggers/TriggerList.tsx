/** Triggers as rows, of which one is chosen. */
import type { TriggerDetail } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { timeText } from '../../base/text/time-text.ts';
import { TriggerIcon } from './TriggerIcon.tsx';
import { kindOf, targetOf, targetText, triggerText } from './trigger-texts.ts';
import { useNow, useRunsToday } from './use-triggers.ts';
import styles from './Triggers.module.css';

/** Each count is a request of its own. */
const COUNTED_MAX = 20;

function CallsToday({ trigger }: { readonly trigger: TriggerDetail }) {
  const { total } = useRunsToday(trigger);
  if (total === undefined) return null;
  const noun = trigger.http === undefined ? 'run' : 'call';
  if (total.runs === 0) return `no ${noun} today`;
  return `${total.exact ? '' : 'over '}${countText(total.runs, noun)} today`;
}

function stateText({ enabled, schedule, nextRunAt }: TriggerDetail, now: Date): string | undefined {
  if (!enabled) return 'switched off';
  if (schedule === undefined) return undefined;
  return nextRunAt === undefined ? 'no run left' : `next: ${timeText(nextRunAt, now)}`;
}

interface TriggerListProps {
  readonly triggers: readonly TriggerDetail[];
  readonly chosen: string | undefined;
  readonly showsTargets: boolean;
  readonly onChoose: (name: string) => void;
}

export function TriggerList({ triggers, chosen, showsTargets, onChoose }: TriggerListProps) {
  const now = useNow();
  return (
    <ul className={styles['list']} aria-label="Triggers">
      {triggers.map((trigger, at) => (
        <li key={trigger.name}>
          <button
            type="button"
            aria-current={trigger.name === chosen}
            data-testid={`trigger-${trigger.name}`}
            onClick={() => onChoose(trigger.name)}
          >
            <TriggerIcon kind={kindOf(trigger)} />
            <span className={styles['what']}>
              <code>{triggerText(trigger, now)}</code>{' '}
              <span>
                {trigger.name}
                {showsTargets && ` runs ${targetText(targetOf(trigger))}`}
                {trigger.consistency && `, at its own level ${levelWords(trigger.consistency)}`}
              </span>
            </span>
            <span className={styles['state']}>
              {stateText(trigger, now) ?? (at < COUNTED_MAX && <CallsToday trigger={trigger} />)}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
