/** The line below a run's graph: the ways to Step and the Lab, and its events, log and keys. */
import type { EventRecord, InvocationStatus } from '@stormglass/contract';
import { ArrowUpRight, StepForward } from 'lucide-react';
import { lazy } from 'react';
import { Link } from 'wouter';
import { listedRunAddress, runLabAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { Mark } from '../../base/run/marks/Mark.tsx';
import { markOfRead, markOfWrite } from '../../base/run/marks/read-outcome.ts';
import { RunKeys, RunLog } from '../../base/run/result/RunLists.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Region } from '../../base/ui/Region.tsx';
import buttons from '../../base/ui/Button.module.css';
import styles from './Run.module.css';

const EventsPanel = lazy(async () => ({
  default: (await import('../../base/run/trace/EventsPanel.tsx')).EventsPanel,
}));

/** By the value of `open` in the address. */
const PANELS = [
  { id: 'events', title: 'Events', Content: EventsPanel },
  { id: 'log', title: 'Log', Content: RunLog },
  { id: 'keys', title: 'Keys', Content: RunKeys },
] as const;

const MARKS_MAX = 30;

function markOf(record: EventRecord) {
  if (record.kind === 'cache.read') return <Mark kind={markOfRead(record)} />;
  return record.kind === 'cache.write' ? (
    <Mark kind={markOfWrite(record)} />
  ) : (
    <ArrowUpRight size={12} />
  );
}

/** A shortcut for the mouse. The keyboard has the same moves in Step. */
function Strip({ run }: { readonly run: InvocationStatus }) {
  const records = useRun((state) => state.records);
  const steps = records.filter(
    ({ kind }) => kind === 'cache.read' || kind === 'cache.write' || kind === 'fetch.finished',
  );
  const stride = Math.ceil(steps.length / MARKS_MAX);
  return (
    <div className={styles['strip']} aria-hidden>
      {steps
        .filter((_, at) => at % stride === 0)
        .map((record) => (
          <Link key={record.seq} tabIndex={-1} href={listedRunAddress(run, { t: record.seq })}>
            {markOf(record)}
          </Link>
        ))}
    </div>
  );
}

function reveal(panel: HTMLElement | null): void {
  panel?.scrollIntoView({ block: 'nearest' });
}

export function RunFoot({ run }: { readonly run: InvocationStatus }) {
  const { open } = useAddressQuery();
  const toggle = (id: string) => changeQuery({ open: open === id ? undefined : id });
  useCommandKeys({ 'toggle-events': () => toggle('events') });
  const shown = PANELS.find(({ id }) => id === open);
  return (
    <div className={styles['foot']} data-region>
      <div className={styles['ways']}>
        <Link
          href={listedRunAddress(run, { t: 0 })}
          className={buttons['button'] ?? ''}
          data-variant="outline"
        >
          <StepForward size={14} aria-hidden /> Step through this run
        </Link>
        <Strip run={run} />
        {PANELS.map(({ id, title }) => (
          <Button key={id} variant="link" aria-expanded={open === id} onPress={() => toggle(id)}>
            {title}
          </Button>
        ))}
        <Link href={runLabAddress(run.invocation)}>Open in the Lab</Link>
      </div>
      {shown !== undefined && (
        <section key={shown.id} ref={reveal} className={styles['panel']} aria-label={shown.title}>
          <h3>{shown.title}</h3>
          <Region>
            <shown.Content />
          </Region>
        </section>
      )}
    </div>
  );
}
