/** The rows of a group in *To do*: what tells them apart, and their buttons or their outcome. */
import type { InvocationEffects, RunGroup } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { TimeLeft } from '../../base/run/waits/TimeLeft.tsx';
import { RUN_WORDS } from '../../base/text/run-operations.ts';
import { shortId } from '../../base/text/run-texts.ts';
import { timeText } from '../../base/text/time-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { type Action, hasCurrentFacts, isOpen, type Row, whyLeftOut } from './to-do-rows.ts';
import { committedText, fieldsOf, kindOf, retriesText, sentText } from './to-do-texts.ts';
import styles from './ToDo.module.css';

type Act = (action: Action, rows: readonly Row[]) => void;

const RETRY_WORDS = {
  running: ['Retry is running', undefined],
  suspended: ['Retried, and waits', 'good'],
  succeeded: ['Retried, and done', 'good'],
  failed: ['Retried, and failed again', 'danger'],
  cancelled: ['Retried, and cancelled', undefined],
} as const;

const ANSWER_WORDS = {
  running: ['', undefined],
  suspended: [', and waits', undefined],
  succeeded: [', and done', 'good'],
  failed: [', and then failed', 'danger'],
  cancelled: [', and cancelled', undefined],
} as const;

const FACTS = {
  wait: ['Started', 'Timeout'],
  failure: ['Started', 'Stays committed', 'Sent', 'Retries'],
  concern: ['Started', 'Committed', 'Sent', 'Status'],
} as const;

function RowEnd({
  row,
  isConcern,
  act,
}: {
  readonly row: Row;
  readonly isConcern: boolean;
  readonly act: Act;
}) {
  const { run, wait, outcome, answers, effects } = row;
  const showsActions = useShowsActions();
  const button = (label: string, action: Action) => (
    <Button key={label} size="small" needs="operate" onPress={() => act(action, [row])}>
      <span className="ellipsis">{label}</span>
    </Button>
  );
  if (outcome?.type === 'sending') return 'Sending…';
  if (outcome?.type === 'answered') {
    const [words, tone] = ANSWER_WORDS[outcome.status];
    return (
      <Link href={listedRunAddress(run)} data-tone={tone}>
        {`Answered ${outcome.label}${words}`}
      </Link>
    );
  }
  if (outcome?.type === 'late') return <b data-tone="warning">{outcome.text}</b>;
  if (outcome?.type === 'dismissed') return <>Dismissed {button('Undo', { type: 'undo' })}</>;
  if (outcome?.type === 'retried') {
    const [words, tone] = RETRY_WORDS[outcome.status];
    return (
      <Link href={listedRunAddress({ ...run, invocation: outcome.retry })} data-tone={tone}>
        {words}
      </Link>
    );
  }
  if (row.isGone) return 'No longer to do';
  if (!showsActions) return null;
  if (wait !== undefined) {
    return answers?.length === 0 || row.problem !== undefined ? (
      <Link href={listedRunAddress(run)}>Answer on its page</Link>
    ) : (
      answers?.map(({ label }) => button(label, { type: 'answer', label }))
    );
  }
  const isLeftOut = isConcern || whyLeftOut(row, { type: 'retry' }) !== undefined;
  return (
    <>
      {button('Dismiss', { type: 'dismiss' })}
      {isLeftOut && <Link href={listedRunAddress(run)}>Look at it</Link>}
      {!isLeftOut && effects !== undefined && button('Retry', { type: 'retry' })}
    </>
  );
}

/** Why the last action, or *Retry*, does not take the row. The group says what holds for all its runs. */
function noteOf(row: Row, isConcern: boolean): string | undefined {
  if (row.outcome?.type === 'refused') return row.outcome.text;
  if (isConcern) return undefined;
  if (!isOpen(row) || row.run.dag === undefined || row.run.deleted === true) return undefined;
  return row.wait === undefined ? whyLeftOut(row, { type: 'retry' }) : row.problem;
}

/** The run's requests, and the runs that have since written what it has read. */
function Sent({
  effects,
  group,
}: {
  readonly effects: InvocationEffects;
  readonly group: RunGroup;
}) {
  return (
    <>
      {sentText(effects, group)}
      {effects.writtenSince?.map(({ key, invocation }) => (
        <div key={key}>
          <Link href={listedRunAddress({ invocation })}>Run {shortId(invocation)}</Link> then wrote{' '}
          {key}
        </div>
      ))}
    </>
  );
}

interface GroupTableProps {
  readonly group: RunGroup;
  readonly rows: readonly Row[];
  /** All open rows, also those that are not shown. */
  readonly open: readonly Row[];
  readonly choose: (rows: readonly Row[], isChosen: boolean) => void;
  readonly act: Act;
}

export function GroupTable({ group, rows, open, choose, act }: GroupTableProps) {
  const now = nowOf(useBackend());
  const showsActions = useShowsActions();
  const kind = kindOf(group);
  const [isWait, isConcern] = [kind === 'wait', kind === 'concern'];
  const fields = rows.map(({ run, wait }) => fieldsOf(run, wait));
  const [first, ...names] = [...new Set(fields.flatMap((field) => [...field.keys()]))].slice(
    0,
    isWait ? 5 : 2,
  );
  const facts = FACTS[kind];
  const factsOf = ({ run, wait, effects }: Row) =>
    [
      timeText(run.startedAt, now),
      ...(wait === undefined
        ? [
            effects && committedText(effects),
            effects && <Sent key="sent" effects={effects} group={group} />,
            isConcern ? RUN_WORDS[run.status] : effects && retriesText(effects),
          ]
        : [<TimeLeft key="left" wait={wait} />]),
    ].slice(0, facts.length);
  const chosen = open.filter(({ isChosen }) => isChosen).length;
  return (
    <table className={styles['rows']} aria-label="Its runs, oldest first">
      <thead>
        <tr>
          <td className={styles['choice']}>
            {showsActions && open.length > 0 && (
              <label>
                <input
                  type="checkbox"
                  aria-label="Choose all"
                  checked={chosen === open.length}
                  ref={(box) => {
                    if (box) box.indeterminate = chosen > 0 && chosen < open.length;
                  }}
                  onChange={({ target }) => choose(open, target.checked)}
                />
              </label>
            )}
          </td>
          {[first ?? 'Run', ...names, ...facts].map((name, at) => (
            <th key={`${at} ${name}`}>{name}</th>
          ))}
          <th>
            <span className="visually-hidden">Action or outcome</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => {
          const { run, wait } = row;
          const name = fields[at]?.get(first ?? '') || shortId(run.invocation);
          const note = noteOf(row, isConcern);
          return (
            <tr key={row.key} data-testid={`run-${run.invocation}`}>
              <td className={styles['choice']}>
                {showsActions && isOpen(row) && (
                  <label>
                    <input
                      type="checkbox"
                      aria-label={`Choose ${name}`}
                      checked={row.isChosen}
                      onChange={({ target }) => choose([row], target.checked)}
                    />
                  </label>
                )}
              </td>
              <td className={styles['name']}>
                <Link href={listedRunAddress(run)} title={name}>
                  {name}
                </Link>
                {wait !== undefined && wait.node !== group.node && (
                  <small>
                    <Drawn>{wait.node}</Drawn>
                  </small>
                )}
              </td>
              {names.map((field) => (
                <td key={field} data-label={field} title={fields[at]?.get(field)}>
                  <span className={styles['value']}>{fields[at]?.get(field)}</span>
                </td>
              ))}
              {factsOf(row).map((fact, column) => (
                <td key={facts[column]} data-label={facts[column]} data-quiet>
                  {(column === 0 || hasCurrentFacts(row)) && fact}
                  {column === (isWait ? 1 : 2) && note !== undefined && (
                    <p data-tone={row.outcome === undefined ? 'warning' : 'danger'}>
                      <Drawn>{note}</Drawn>
                    </p>
                  )}
                </td>
              ))}
              <td className={styles['end']}>
                <div>
                  <RowEnd {...{ row, isConcern, act }} />
                </div>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
