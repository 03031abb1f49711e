/** Shows, before a draft is published, which of the last runs would have ended differently with it. */
import { useState } from 'react';
import { compareAddress, subjectOf } from '../../../base/address/addresses.ts';
import { spacePrefix } from '../../../base/address/space-address.ts';
import { nowOf, useBackend } from '../../../base/backend/backend.ts';
import { cutText } from '../../../base/run/compare/difference-text.ts';
import { type ReplayedDraft, useKeptDraft } from '../../../base/run/compare/replayed-draft.ts';
import { fieldValueText, knownFieldsOf, runLabelOf } from '../../../base/text/run-label.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Mark } from '../../../base/ui/Mark.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { beginningOf, changesOf, countOf, type ReplayRow } from './replay-summary.ts';
import styles from './ReplayPanel.module.css';
import { useReplays } from './use-replays.ts';

const COUNTS = ['50', '200', '500'].map((id) => ({ id, label: `Last ${id}` }));
const SHOWN_AT_FIRST = 6;
const WORDS = { same: 'the same', differs: 'differ', cannot: 'cannot be replayed' } as const;
const VERDICTS = ['same', 'differs', 'cannot'] as const;

function Headline({ rows }: { readonly rows: readonly ReplayRow[] }) {
  const [same, differs, cannot] = [
    countOf(rows, 'same'),
    countOf(rows, 'differs'),
    countOf(rows, 'cannot'),
  ];
  const done = same + differs + cannot;
  const runs = done === 1 ? 'the last run' : `the last ${done} runs`;
  if (differs > 0)
    return (
      <>
        With it, <em>{done === 1 ? runs : `${differs} of ${runs}`}</em>{' '}
        {differs === 1 ? 'ends' : 'end'} differently.
      </>
    );
  if (same === 0)
    return done === 0
      ? 'No run has been replayed.'
      : `${done === 1 ? 'The last run cannot' : `None of ${runs} can`} be replayed.`;
  return `With it, ${cannot === 0 ? runs : `${same} of ${runs}`} ${same === 1 ? 'ends' : 'end'} the same.`;
}

function Beginning({ rows }: { readonly rows: readonly ReplayRow[] }) {
  const [beginning, differs] = [beginningOf(rows), countOf(rows, 'differs')];
  if (beginning === undefined) return null;
  const { count, call, verb, field, contrast } = beginning;
  return (
    <>
      {differs === 1 ? 'It' : `In ${count === differs ? 'all' : ''} ${count} it`} begins at{' '}
      <strong>{call}</strong>, which {verb}{' '}
      {contrast === undefined && (field === '' ? 'something else' : 'another ')}
      {field !== '' && <code>{field}</code>}
      {contrast && (
        <>
          {' '}
          <strong>{cutText(contrast.b)}</strong> instead of {cutText(contrast.a)}
        </>
      )}
      .{' '}
    </>
  );
}

function DifferingRun({
  row: { run, replay },
  draftTag,
  isChosen,
}: {
  readonly row: ReplayRow;
  readonly draftTag: string;
  readonly isChosen: boolean;
}) {
  const backend = useBackend();
  const { main, effects } = changesOf(replay);
  const [effect] = effects;
  const fields = knownFieldsOf(run).slice(0, 2);
  return (
    <li aria-current={isChosen || undefined} data-testid="replay-differs">
      <span className={styles['input']}>
        {fields.length === 0 && runLabelOf(run).text}
        {fields.map(([name, value]) => (
          <span key={name}>
            {name} <b>{cutText(fieldValueText(value))}</b>
          </span>
        ))}
      </span>
      <span className={styles['change']}>
        {main && (
          <>
            {main.field !== '' && <code>{cutText(main.field)}</code>}{' '}
            <span title={main.a}>{cutText(main.a)}</span> →{' '}
            <mark title={main.b}>{cutText(main.b)}</mark>
          </>
        )}
      </span>
      <span className={styles['effect']} title={effects.map(({ name }) => name).join('\n')}>
        {effect && (
          <>
            {effect.kind === 'write' ? <Mark kind="write" size={12} /> : '↗'}{' '}
            <code>{cutText(effect.name, 18)}</code>
            {effects.length > 1 && ` +${effects.length - 1}`}
          </>
        )}
      </span>
      <time>{timeText(run.startedAt, nowOf(backend))}</time>
      <a
        href={spacePrefix(backend.space) + compareAddress(run.invocation, 'draft', draftTag)}
        target="_blank"
        rel="noreferrer"
      >
        Compare
      </a>
    </li>
  );
}

function Reasons({ rows }: { readonly rows: readonly ReplayRow[] }) {
  const refused = rows.flatMap(({ replay }) => (replay?.verdict === 'cannot' ? replay : []));
  if (refused.length === 0) return null;
  return (
    <ul className={styles['reasons']} aria-label="Why runs cannot be replayed">
      {Array.from(
        Map.groupBy(refused, ({ reason }) => reason),
        ([reason, some]) => (
          <li key={reason}>
            <strong>{some.length}</strong> cannot be replayed
            {some.every(({ detail }) => detail === some[0]?.detail) ? '. ' : ', for example: '}
            {some[0]?.detail}
          </li>
        ),
      )}
    </ul>
  );
}

interface ReplayPanelProps {
  readonly draft: ReplayedDraft;
  /** The changed definitions, such as `functions/addTax`. */
  readonly names: readonly string[];
}

export function ReplayPanel({ draft, names }: ReplayPanelProps) {
  const backend = useBackend();
  const now = nowOf(backend);
  const draftTag = useKeptDraft(backend.space, draft);
  const [count, setCount] = useState('50');
  const [isUnfolded, setUnfolded] = useState(false);
  const [chosen, setChosen] = useState<string>();
  const { rows, problem, isLoading, isCancelled, cancel, restart } = useReplays(
    draft,
    names,
    Number(count),
  );
  const [newest, oldest] = [rows[0]?.run, rows.at(-1)?.run];
  const failure = problem && (
    <Notice tone="warning">The last runs could not be replayed. {problem.detail}</Notice>
  );
  const toggle = (isLoading || isCancelled) && (
    <Button size="small" onPress={isLoading ? cancel : restart}>
      {isLoading ? 'Cancel' : 'Replay all'}
    </Button>
  );
  if (newest === undefined || oldest === undefined)
    return (
      failure ?? (
        <div className={styles['legend']} role="status">
          {isLoading && 'Looking for past runs to replay…'}
          {isCancelled && 'No run has been replayed.'}
          {toggle || 'No past run has called the changed code, so there is nothing to replay.'}
        </div>
      )
    );
  const differing = rows.filter(({ replay }) => replay?.verdict === 'differs');
  const shown = differing.filter(
    ({ run }, at) => isUnfolded || at < SHOWN_AT_FIRST || run.invocation === chosen,
  );
  const done = rows.filter(({ replay }) => replay !== undefined).length;
  const subjects = [...new Set(rows.map(({ run }) => subjectOf(run).name))];
  return (
    <section className={styles['replay']} aria-label="Replay" data-testid="replay">
      <h3 aria-live="polite">
        {isLoading ? (
          `Replaying the last ${rows.length} runs… ${done} done.`
        ) : (
          <Headline rows={rows} />
        )}
      </h3>
      <p>
        {!isLoading && <Beginning rows={rows} />}
        Each run got the values, time and ids that it got then. Nothing was written or sent.
      </p>
      {failure}
      <div className={styles['strip']} data-dense={rows.length > 50 || undefined} aria-hidden>
        {rows.toReversed().map(({ run, replay }) => (
          <span
            key={run.invocation}
            title={`${runLabelOf(run).text}: ${replay?.verdict ?? 'not replayed'}`}
            data-verdict={replay?.verdict ?? 'pending'}
            data-chosen={run.invocation === chosen || undefined}
            onPointerDown={() => setChosen(run.invocation)}
          />
        ))}
      </div>
      <div className={styles['legend']}>
        {VERDICTS.map((verdict) => (
          <span key={verdict}>
            <i data-verdict={verdict} /> <b>{countOf(rows, verdict)}</b> {WORDS[verdict]}
          </span>
        ))}
        <small>
          Runs of{' '}
          {subjects.length > 2 ? `${subjects.length} functions and DAGs` : subjects.join(' and ')},{' '}
          {timeText(oldest.startedAt, now)} to {timeText(newest.startedAt, now)}
        </small>
        {toggle || (
          <Select
            label="Runs to replay"
            isLabelHidden
            size="small"
            choices={COUNTS}
            value={count}
            onChange={setCount}
          />
        )}
      </div>
      {differing.length > 0 && (
        <ul className={styles['runs']} aria-label="The runs that differ">
          <li aria-hidden data-part="head">
            <span>Input</span>
            <span>In the run → with the draft</span>
            <span>Writes and requests</span>
            <span>Ran at</span>
          </li>
          {shown.map((row) => (
            <DifferingRun
              key={row.run.invocation}
              row={row}
              draftTag={draftTag}
              isChosen={row.run.invocation === chosen}
            />
          ))}
          {shown.length < differing.length && (
            <li data-part="more">
              <Button variant="link" onPress={() => setUnfolded(true)}>
                {differing.length - shown.length} more that differ
              </Button>
            </li>
          )}
        </ul>
      )}
      <Reasons rows={rows} />
    </section>
  );
}
