/** One group in *To do*: its cause, the buttons for its chosen runs, and its rows. */
import { listInvocations } from '@stormglass/client';
import type { RunGroup } from '@stormglass/contract';
import { ChevronDown, ChevronRight, RotateCw } from 'lucide-react';
import { type ReactNode, useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { ANSWER_ICONS } from '../../base/run/waits/answer-icons.tsx';
import { adviceOn } from '../../base/text/concern-texts.ts';
import { countText } from '../../base/text/format-amount.ts';
import { timeText } from '../../base/text/time-text.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { ConfirmMany, type Question } from './ConfirmMany.tsx';
import { GroupTable } from './GroupTable.tsx';
import {
  type Action,
  answersOf,
  failureTimesOf,
  isOpen,
  type Row,
  whyLeftOut,
} from './to-do-rows.ts';
import { answerText, causeText, concernOf, kindOf, sharedCauseOf } from './to-do-texts.ts';
import { FIRST_RUNS, Worklist } from './worklist.ts';
import { useGroupText } from './use-group-text.ts';
import { DrawnTextContext, useDrawnText } from '../../base/blocks/drawn-names.ts';
import { hasBadField } from '../../base/blocks/block-fault.ts';
import styles from './ToDo.module.css';

const FIRST_ROWS = 5;
const MORE_RUNS = 500;
const SUCCESSES_INTERVAL_MS = 15_000;
/** A run may wait for days, so it is asked about at every fifth poll only. */
const POLLS_PER_WAITING = 5;
const RETRY: Action = { type: 'retry' };

/** Whether the cause may be gone: the successes that started after the last failure. */
function Successes({ group, lastMs }: { readonly group: RunGroup; readonly lastMs: number }) {
  const backend = useBackend();
  const drawn = useDrawnText();
  const { dag, function: name, node } = group;
  const from = new Date(lastMs).toISOString();
  const query = { dag, function: name, node: node?.split('/')[0], from, status: 'succeeded' };
  const { value } = useRequest(
    ['successes', query],
    () => listInvocations(backend, { ...query, with: 'total', limit: 1 }),
    SUCCESSES_INTERVAL_MS,
  );
  const { runs = 0, exact = true } = value?.total ?? {};
  if (runs === 0) return null;
  return (
    <span data-tone="good">
      Since then {exact ? '' : 'at least '}
      {countText(runs, 'run')} {query.node !== undefined && `with ${drawn(query.node)}`}{' '}
      {runs === 1 ? 'has' : 'have'} succeeded.
    </span>
  );
}

function About({ group, rows }: { readonly group: RunGroup; readonly rows: readonly Row[] }) {
  const now = nowOf(useBackend());
  const drawn = useDrawnText();
  const open = rows.filter(isOpen);
  if (group.runs === 0) return 'Nothing is left to do here.';
  if (kindOf(group) === 'wait') {
    const where = `${group.runs === 1 ? 'It waits' : 'They wait'} at ${group.node}.`;
    return drawn([where, ...answersOf(open).map(answerText)].join(' '));
  }
  if (kindOf(group) === 'concern') {
    const where = group.node === undefined ? '' : `It happened in ${group.node}. `;
    const [row] = open.length > 0 ? open : rows;
    const { message } =
      (group.concern === 'repeated-request' && row && concernOf(row.run, group)) || {};
    const example = message !== undefined && group.runs > 1 ? `For example: ${message}` : message;
    return drawn(example ?? where + adviceOn(group.concern));
  }
  const failed = failureTimesOf(group, rows);
  const [first, last] = failed ?? ([group.from, group.to] as const);
  const [from, to] = [timeText(first, now), timeText(last, now)];
  const reasons = open.flatMap((row) => whyLeftOut(row, RETRY) ?? []);
  const isOfAll = reasons.length === open.length && new Set(reasons).size === 1;
  return (
    <>
      {failed === undefined ? 'Started' : 'Failed'}{' '}
      {from === to ? `at ${to}.` : `from ${from} to ${to}.`}{' '}
      {reasons.length > 0 && (
        <span data-tone="warning">
          {isOfAll
            ? drawn(reasons[0] ?? '')
            : `Retry leaves out ${countText(reasons.length, 'run')}.`}{' '}
        </span>
      )}
      {open.length > 0 && failed !== undefined && <Successes group={group} lastMs={failed[1]} />}
    </>
  );
}

interface GroupCardProps {
  readonly group: RunGroup;
  readonly startsExpanded: boolean;
  /** A small group near the top has its buttons before it is expanded. */
  readonly isNearTop: boolean;
  /** Leaves out the runs that need no action. */
  readonly needsPerson: boolean;
}

export function GroupCard({ group, startsExpanded, isNearTop, needsPerson }: GroupCardProps) {
  const backend = useBackend();
  const showsActions = useShowsActions();
  const heading = useId();
  const [list] = useState(() => new Worklist(backend, group, needsPerson));
  const { rows, unloaded, isLoaded, problem } = useStore(list.state);
  const [isExpanded, setExpanded] = useState(startsExpanded);
  const [shown, setShown] = useState(FIRST_ROWS);
  const [question, setQuestion] = useState<Question>();
  const [isChecking, setChecking] = useState(false);
  // A link to one more row would take as much room as the row.
  const visible = rows.length === shown + 1 ? rows.length : shown;
  const isWanted = isExpanded || isLoaded || (isNearTop && group.runs <= FIRST_ROWS);
  useEffect(() => {
    if (isWanted) void list.load();
  }, [list, isWanted, group.runs, group.from, group.to]);
  useEffect(() => {
    const inspected = list.state.getState().rows.slice(0, Math.max(visible, FIRST_RUNS));
    void list.inspect(inspected);
  }, [list, rows.length, visible]);
  useEffect(() => {
    let polls = 0;
    const timer = setInterval(() => {
      polls += 1;
      const isWell = list.state.getState().problem === undefined;
      void (isWell ? list.follow(polls % POLLS_PER_WAITING === 0) : list.load());
    }, POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [list]);

  const open = rows.filter(isOpen);
  const chosen = open.filter(({ isChosen }) => isChosen);
  const dismissed = rows.filter(({ outcome }) => outcome?.type === 'dismissed');
  const takenBy = (action: Action) => chosen.filter((row) => whyLeftOut(row, action) === undefined);

  async function act(action: Action, taken: readonly Row[]) {
    setExpanded(true);
    if (taken.length > 1) setShown(Infinity);
    await list.perform(action, taken);
    await Promise.all([reloadQueries(backend), list.load(), list.follow()]);
  }
  async function ask(action: Action) {
    setChecking(true);
    if (action.type !== 'dismiss') await list.inspect(chosen, true);
    setChecking(false);
    setQuestion({ action, rows: list.current(chosen).filter(isOpen) });
  }
  const many = (action: Action, label: string, isPrimary: boolean, icon?: ReactNode) => {
    const count = takenBy(action).length;
    return (
      <Button
        key={label}
        variant={isPrimary ? 'primary' : 'outline'}
        needs="operate"
        isDisabled={count === 0 || isChecking}
        onPress={() => ask(action)}
      >
        {icon}
        <span className="ellipsis">
          {label} {count.toLocaleString('en')}
        </span>
      </Button>
    );
  };
  const isFailure = kindOf(group) === 'failure';
  const mayRetry = isFailure && open.some((row) => whyLeftOut(row, RETRY) === undefined);
  const hidden = Math.max(0, rows.length - visible);
  const { cause, example } = sharedCauseOf(
    group,
    (open.length > 0 ? open : rows).map(({ run }) => run),
  );
  const title = causeText({ ...group, cause });
  const drawn = useGroupText(group, rows[0]?.run.invocation);
  const Chevron = isExpanded ? ChevronDown : ChevronRight;
  return (
    <DrawnTextContext value={drawn}>
      <section
        className={styles['group']}
        aria-labelledby={heading}
        data-testid={`group-${group.id}`}
      >
        <header>
          <IconButton
            label="Its runs"
            aria-expanded={isExpanded}
            onPress={() => setExpanded(!isExpanded)}
          >
            <Chevron size={16} aria-hidden />
          </IconButton>
          <b className={styles['count']} data-status={group.runs === 0 ? 'settled' : kindOf(group)}>
            {group.runs.toLocaleString('en')}
          </b>
          <div className={styles['cause']}>
            <h2 id={heading}>
              <span>{group.dag ?? `${group.function}()`} ·</span> {drawn(title)}
            </h2>
            {example !== undefined && <p>For example: {drawn(example)}</p>}
            <p>
              <About group={group} rows={rows} />
            </p>
          </div>
          <div className={styles['buttons']}>
            {isChecking && <span role="status">Checking…</span>}
            {dismissed.length > 1 && (
              <Button onPress={() => act({ type: 'undo' }, dismissed)}>
                Undo {countText(dismissed.length, 'dismissal')}
              </Button>
            )}
            {showsActions &&
              kindOf(group) !== 'wait' &&
              open.length > 0 &&
              many({ type: 'dismiss' }, 'Dismiss', false)}
            {showsActions &&
              mayRetry &&
              many(
                RETRY,
                'Retry',
                !rows.every(({ run }) => hasBadField(run)),
                <RotateCw size={15} aria-hidden />,
              )}
            {showsActions &&
              answersOf(open).map(({ label }) =>
                many(
                  { type: 'answer', label },
                  `${label} to`,
                  label === 'Yes',
                  ANSWER_ICONS.get(label),
                ),
              )}
            {!isExpanded && !mayRetry && answersOf(open).length === 0 && group.runs > 0 && (
              <Button onPress={() => setExpanded(true)}>Look at each</Button>
            )}
          </div>
        </header>
        {problem !== undefined && <Notice tone="danger">{problem.detail}</Notice>}
        {isExpanded && rows.length > 0 && (
          <GroupTable
            {...{ group, open }}
            rows={rows.slice(0, visible)}
            choose={(some, isChosen) => list.choose(some, isChosen)}
            act={(action, some) => void act(action, some)}
          />
        )}
        {isExpanded && hidden + unloaded > 0 && (
          <footer>
            {hidden > 0 && (
              <Button variant="link" onPress={() => setShown(shown + FIRST_RUNS)}>
                {hidden.toLocaleString('en')} more
              </Button>
            )}
            {unloaded > 0 && (
              <Button variant="link" onPress={() => list.load(MORE_RUNS)}>
                {unloaded > MORE_RUNS
                  ? `Add ${MORE_RUNS} of the ${countText(unloaded, 'later run')}`
                  : `Add the ${countText(unloaded, 'later run')}`}
              </Button>
            )}
          </footer>
        )}
        {question !== undefined && (
          <ConfirmMany
            group={{ ...group, cause }}
            question={question}
            onConfirm={(taken) => void act(question.action, taken)}
            onClose={() => setQuestion(undefined)}
          />
        )}
      </section>
    </DrawnTextContext>
  );
}
