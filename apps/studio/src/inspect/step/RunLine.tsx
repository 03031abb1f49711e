/** Which run Step shows: its id, time of day and input, with the way to the run before and after it. */
import { type ApiResult, ProblemError, unwrap } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { memo } from 'react';
import { Link } from 'wouter';
import { listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, nowOf, useBackend } from '../../base/backend/backend.ts';
import { findLastRun } from '../../base/backend/last-run.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { isWithPresenter, useClass } from '../../base/class/class-store.ts';
import { inputText } from '../../base/text/run-texts.ts';
import { timeText } from '../../base/text/time-text.ts';
import { type ListRuns, nextRun, previousRun } from './neighbour-runs.ts';
import { capital } from '../../base/text/phrases.ts';
import { fieldText, runLabelOf } from '../../base/text/run-label.ts';
import styles from './Step.module.css';

const PAGE_LENGTH = 20;

const directions = [
  { label: 'Previous run', find: previousRun, Icon: ChevronLeft },
  { label: 'Next run', find: nextRun, Icon: ChevronRight },
] as const;

type Direction = (typeof directions)[number];

async function loadNeighbour(
  backend: Backend,
  run: InvocationStatus,
  { find }: Direction,
): Promise<ApiResult<{ readonly run: InvocationStatus | undefined }>> {
  const { kind, name } = subjectOf(run);
  const list: ListRuns<InvocationStatus> = (query) =>
    unwrap(findLastRun(backend, { ...query, [kind]: name, limit: PAGE_LENGTH }));
  try {
    return { ok: true, value: { run: await find(list, run) } };
  } catch (error) {
    if (error instanceof ProblemError) return { ok: false, problem: error.problem };
    throw error;
  }
}

function Neighbour({ run, direction }: { run: InvocationStatus; direction: Direction }) {
  const backend = useBackend();
  const { key } = useAddressQuery();
  const { label, Icon } = direction;
  const found = useRequest(
    [label, run.invocation],
    () => loadNeighbour(backend, run, direction),
    // The newest run may get a successor.
    (value) => (direction.find === nextRun && value?.run === undefined ? POLL_INTERVAL_MS : false),
  ).value?.run;
  const icon = <Icon size={16} aria-hidden />;
  return found === undefined ? (
    <span role="link" aria-disabled aria-label={label}>
      {icon}
    </span>
  ) : (
    <Link
      href={listedRunAddress(found, { t: 'live', key })}
      aria-label={label}
      title={`${label}, ${timeText(found.startedAt, nowOf(backend))}`}
    >
      {icon}
    </Link>
  );
}

export const RunLine = memo(({ run }: { readonly run: InvocationStatus }) => {
  const backend = useBackend();
  const isLed = useClass(isWithPresenter);
  const name = runLabelOf(run);
  const rest = name.isId ? inputText(run) || 'no input' : name.others.map(fieldText).join(', ');
  const time = timeText(run.startedAt, nowOf(backend));
  return (
    <div className={styles['runLine']} data-testid="step-run">
      {!isLed &&
        directions.map((direction) => (
          <Neighbour key={direction.label} run={run} direction={direction} />
        ))}
      <p className="ellipsis" title={`${name.text} at ${time} · ${rest}`}>
        <Link href={listedRunAddress(run)} title={`The page of ${run.invocation}`}>
          <b>{name.isId ? capital(name.text) : name.text}</b>
        </Link>{' '}
        at <time dateTime={run.startedAt}>{time}</time>
        {rest !== '' && ` · ${rest}`}
      </p>
    </div>
  );
});
