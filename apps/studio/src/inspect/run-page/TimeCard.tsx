/** The card below a run's picture: where its time went, its events, log and keys, and the ways on. */
import type { InvocationStatus } from '@stormglass/contract';
import { StepForward } from 'lucide-react';
import { Link } from 'wouter';
import { listedRunAddress, runLabAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { RunKeys, RunLog } from '../../base/run/result/RunLists.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Region } from '../../base/ui/Region.tsx';
import type { RunTime } from './time/run-time.ts';
import { causeOf, timeTitle } from './time/time-cause.ts';
import { TimeBars } from './time/TimeBars.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import buttons from '../../base/ui/Button.module.css';
import styles from './Run.module.css';

const EventsPanel = lazyComponent(
  async () => (await import('../../base/run/trace/EventsPanel.tsx')).EventsPanel,
);

/** By the value of `open` in the address. */
const PANELS = [
  { id: 'events', title: 'Events', Content: EventsPanel },
  { id: 'log', title: 'Log', Content: RunLog },
  { id: 'keys', title: 'Keys', Content: RunKeys },
] as const;

function reveal(panel: HTMLElement | null): void {
  panel?.scrollIntoView({ block: 'nearest' });
}

interface TimeCardProps {
  readonly run: InvocationStatus;
  readonly time: RunTime | undefined;
  /** The Lab can play the run. */
  readonly isPlayable: boolean;
}

export function TimeCard({ run, time, isPlayable }: TimeCardProps) {
  const cause = time && causeOf(time);
  const { open } = useAddressQuery();
  const toggle = (id: string) => changeQuery({ open: open === id ? undefined : id });
  useCommandKeys({ 'toggle-events': () => toggle('events') });
  const shown = PANELS.find(({ id }) => id === open);
  return (
    <section className={styles['time']} aria-label="Time" data-region>
      <header>
        {time !== undefined && (
          <h3>
            <Drawn>{timeTitle(time, cause)}</Drawn>
          </h3>
        )}
        <div className={styles['ways']}>
          {PANELS.map(({ id, title }) => (
            <Button key={id} variant="link" aria-expanded={open === id} onPress={() => toggle(id)}>
              {title}
            </Button>
          ))}
          {isPlayable && (
            <Link
              href={runLabAddress(run.invocation)}
              aria-label="Open in the Lab"
              className={buttons['button'] ?? ''}
              data-variant="link"
            >
              Lab
            </Link>
          )}
          <Link
            href={listedRunAddress(run, { t: 0 })}
            className={buttons['button'] ?? ''}
            aria-label="Step through this run"
            data-variant="outline"
          >
            <StepForward size={14} aria-hidden /> Step through
          </Link>
        </div>
      </header>
      {time !== undefined && shown === undefined && <TimeBars time={time} named={cause?.row.id} />}
      {shown !== undefined && (
        <section key={shown.id} ref={reveal} className={styles['panel']} aria-label={shown.title}>
          <h3>{shown.title}</h3>
          <Region>
            <shown.Content />
          </Region>
        </section>
      )}
    </section>
  );
}
