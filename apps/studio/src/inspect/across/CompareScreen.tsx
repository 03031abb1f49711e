/** Compares two runs, or a run with its replay, and opens at the first difference that matters. */
import { type ApiResult, compareInvocations, getInvocation, replayRuns } from '@stormglass/client';
import type {
  ComparedRow,
  InvocationStatus,
  ReplayedRun,
  RunComparison,
} from '@stormglass/contract';
import { StepForward } from 'lucide-react';
import { Link } from 'wouter';
import { listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, nowOf, useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { useCancellable } from '../../base/backend/use-cancellable.ts';
import { useRunMarks } from '../../base/backend/use-run-marks.ts';
import { MarkWords } from '../../base/page/MarkWords.tsx';
import { Page } from '../../base/page/Page.tsx';
import {
  callNameOf,
  contrastOf,
  cutText,
  isDifference,
  nameOfRow,
  verbOf,
} from '../../base/run/compare/difference-text.ts';
import { loadReplayedDraft } from '../../base/run/compare/replayed-draft.ts';
import { markWordsOf } from '../../base/text/mark-words.ts';
import { runLabelOf } from '../../base/text/run-label.ts';
import { timeText } from '../../base/text/time-text.ts';
import buttons from '../../base/ui/Button.module.css';
import { Notice } from '../../base/ui/Notice.tsx';
import across from './Across.module.css';
import styles from './Compare.module.css';
import { CompareMenu } from './CompareMenu.tsx';
import { repeatsFirst } from './comparison-view.ts';
import { ComparisonTable } from './ComparisonTable.tsx';
import { Waiting } from './Waiting.tsx';

const REPLAYS: Readonly<Record<string, string>> = {
  draft: 'the draft',
  published: 'the published code',
};
const STEP_NOUNS: Readonly<Record<string, string>> = { code: 'call', input: 'call' };

type Loaded =
  | ReplayedRun
  | ({ readonly verdict?: undefined; readonly detail?: undefined } & RunComparison);

async function load(
  backend: Backend,
  a: string,
  b: string,
  tag: string,
  signal: AbortSignal,
): Promise<ApiResult<Loaded | undefined>> {
  if (REPLAYS[b] === undefined) return compareInvocations(backend, a, b, { signal });
  const draft = b === 'draft' ? loadReplayedDraft(backend.space, tag) : {};
  if (draft === undefined) return { ok: true, value: undefined };
  const answer = await replayRuns(backend, { draft, invocations: [a] }, { signal });
  return answer.ok ? { ok: true, value: answer.value.runs[0] } : answer;
}

const Letter = ({ run }: { readonly run: 'a' | 'b' }) => (
  <span className={styles['letter']} data-run={run}>
    {run.toUpperCase()}
  </span>
);

const PAST: Readonly<Record<ComparedRow['kind'], string>> = {
  ...{
    code: 'ran',
    input: 'was given',
    read: 'got',
    query: 'found',
    response: 'got',
    answer: 'was answered',
  },
  ...{ write: 'wrote', request: 'sent', start: 'asked for', result: 'returned' },
};
const PREPOSITIONS: Readonly<Record<string, string>> = {
  code: 'of',
  response: 'from',
  write: 'to',
  request: 'to',
  result: 'from',
  input: 'at',
  answer: 'at',
};

function Headline({ row }: { readonly row: ComparedRow }) {
  const { field, a, b } = contrastOf(row);
  const subject = <code>{cutText(nameOfRow(row) || callNameOf(row), 40)}</code>;
  if (row.a === undefined || row.b === undefined)
    return (
      <>
        Only <Letter run={row.a === undefined ? 'b' : 'a'} /> {verbOf(row).toLowerCase()}{' '}
        <em>{subject}</em>.
      </>
    );
  return (
    <>
      <Letter run="a" /> {PAST[row.kind]} {field !== '' && <code>{cutText(field)}</code>}{' '}
      <em>{cutText(a)}</em> {PREPOSITIONS[row.kind] ?? 'for'} {subject}, and <Letter run="b" />{' '}
      {PAST[row.kind]} <em>{cutText(b)}</em>.
    </>
  );
}

function Consequences({ rows, first }: RunComparison) {
  const followers = rows.filter(({ cause }) => cause === first);
  const result = followers.findLast(({ kind, node }) => kind === 'result' && !/[/[]/u.test(node));
  const contrast = result && contrastOf(result);
  const others = rows.filter(
    (row, at) => row.state === 'differs' && at !== first && !repeatsFirst(row, { rows, first }),
  ).length;
  return (
    <>
      That is the first difference that matters.{' '}
      {followers.length > 0 &&
        `${followers.length === 1 ? 'One more follows' : `${followers.length} more follow`} from it${contrast ? ', up to the result: ' : '. '}`}
      {contrast && (
        <>
          {contrast.field !== '' && (
            <>
              <code>{contrast.field}</code> is{' '}
            </>
          )}
          <strong>{cutText(contrast.a)}</strong> against <strong>{cutText(contrast.b)}</strong>
          .{' '}
        </>
      )}
      {others > 0 &&
        `${others === 1 ? 'One other difference does' : `${others} other differences do`} not follow from it. `}
      {!rows.some((row) => row.kind === 'code' && isDifference(row)) && 'Both ran the same code.'}
    </>
  );
}

function RunHead({ run, letter }: { readonly run: InvocationStatus; readonly letter: 'a' | 'b' }) {
  const marks = useRunMarks(run);
  return (
    <>
      <Letter run={letter} />
      <Link href={listedRunAddress(run)}>{runLabelOf(run).text}</Link>
      <small>
        {subjectOf(run).name} · {timeText(run.startedAt, nowOf(useBackend()))}
      </small>
      <MarkWords words={markWordsOf({ ...run, marks })} />
    </>
  );
}

function Verdict({
  loaded,
  replayed,
}: {
  readonly loaded: Loaded;
  readonly replayed: string | undefined;
}) {
  if (loaded.verdict === 'cannot')
    return (
      <div>
        <h2>This run cannot be replayed.</h2>
        <p>{loaded.detail}</p>
      </div>
    );
  if (loaded.verdict === 'same')
    return (
      <div>
        <h2>With {replayed}, this run ends the same.</h2>
        <p>
          Its result, writes and requests are equal. It got the values, time and ids that it got
          then, and nothing was written or sent.
        </p>
      </div>
    );
  const row = loaded.rows[loaded.first ?? -1];
  const unknown = loaded.rows.filter(({ state }) => state === 'unknown').length;
  const doubt =
    unknown > 0 && ` ${unknown === 1 ? 'One row is' : `${unknown} rows are`} not known.`;
  const none =
    replayed === undefined
      ? `No difference matters${unknown > 0 ? ', as far as the history shows' : ''}.`
      : `With ${replayed}, this run ends differently.`;
  return (
    <div>
      <h2>{row === undefined ? none : <Headline row={row} />}</h2>
      <p>
        {row !== undefined && <Consequences {...loaded} />}
        {row === undefined &&
          replayed === undefined &&
          'The runs did the same, apart from names, ids and times.'}
        {doubt} {loaded.detail}
      </p>
    </div>
  );
}

export function CompareScreen() {
  const backend = useBackend();
  const { a = '', b = '', draft = '' } = useAddressQuery();
  const replayed = REPLAYS[b];
  const runA = useSnapshot(['run', a], () => getInvocation(backend, a)).value;
  const runB = useSnapshot(['run', replayed === undefined ? b : a], () =>
    getInvocation(backend, replayed === undefined ? b : a),
  ).value;
  const { value: loaded, ...request } = useCancellable(`${a} ${b} ${draft}`, (signal) =>
    load(backend, a, b, draft, signal),
  );
  const comparison = loaded !== undefined && 'rows' in loaded ? loaded : undefined;
  const stepOf = ({ a: inA, b: inB, kind }: ComparedRow): string | undefined => {
    const [run, side] =
      inA?.seq === undefined && replayed === undefined ? [runB, inB] : [runA, inA];
    const key = kind === 'read' || kind === 'write' ? side?.name : undefined;
    return run && side?.seq !== undefined ? listedRunAddress(run, { t: side.seq, key }) : undefined;
  };
  const first = comparison?.rows[comparison.first ?? -1];
  const step = first && stepOf(first);
  const isWithoutDraft =
    b === 'draft' &&
    loaded === undefined &&
    !request.isLoading &&
    !request.isCancelled &&
    !request.problem;
  return (
    <Page
      title={replayed === undefined ? 'Compare two runs' : 'Replay'}
      section="Runs"
      hasOwnHeading
    >
      <Waiting
        what={replayed === undefined ? 'Comparing the runs' : `Replaying the run with ${replayed}`}
        request={request}
      />
      {isWithoutDraft && (
        <Notice tone="info">
          This draft was kept only while its dialog was open. Open Publish… in the editor, and
          choose Compare there.
        </Notice>
      )}
      {loaded !== undefined && (
        <div className={across['head']}>
          <Verdict loaded={loaded} replayed={replayed} />
          {step !== undefined && first !== undefined && (
            <Link
              href={step}
              className={buttons['button'] ?? ''}
              data-variant="primary"
              data-size="large"
            >
              <StepForward size={16} aria-hidden /> Step to this{' '}
              {STEP_NOUNS[first.kind] ?? first.kind}
            </Link>
          )}
          {comparison === undefined && runA && (
            <Link href={listedRunAddress(runA)}>Back to the run</Link>
          )}
        </div>
      )}
      {comparison && runA && runB && (
        <ComparisonTable
          key={`${a} ${b}`}
          {...{ comparison, stepOf }}
          isReplay={replayed !== undefined}
          heads={[
            <RunHead key="a" run={runA} letter="a" />,
            <>
              {replayed === undefined ? (
                <RunHead run={runB} letter="b" />
              ) : (
                <>
                  <Letter run="b" /> <strong>Its replay with {replayed}</strong>
                </>
              )}
              <span className={styles['other']}>
                <CompareMenu run={runA} label="Other" />
              </span>
            </>,
          ]}
        />
      )}
    </Page>
  );
}
