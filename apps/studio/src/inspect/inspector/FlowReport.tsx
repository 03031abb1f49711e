/** A flow's report on one node: why it was skipped, its tries, its nested calls, and the edges it took. */
import type { CallRun, NodeRun } from '@stormglass/contract';
import type { DagEdge } from '@stormglass/core';
import { useState } from 'react';
import stripAnsi from 'strip-ansi';
import { useRun } from '../../base/backend/run-store.ts';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { blockOutcomeLabel } from '../../base/run/marks/block-result.ts';
import { useSkipCause } from '../../base/document/use-node-run.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { namesText, skipReason } from '../../base/text/phrases.ts';
import {
  handlersOf,
  listedCalls,
  stackOf,
  takesEdge,
  triesText,
} from '../../base/text/flow-texts.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { prettyJson } from '../../base/text/sink-results.ts';
import { callWord, failureWord } from '../../base/text/status-words.ts';
import { Button } from '../../base/ui/Button.tsx';
import styles from './Inspector.module.css';

const CALLS_PER_PAGE = 50;

interface FlowReportProps {
  readonly run: NodeRun;
  readonly edges: readonly DagEdge[];
}

/** `name` is that of the *For each* of which the node is a part. */
export function FlowReport({
  run,
  name: node = run.node,
}: Pick<FlowReportProps, 'run'> & { readonly name?: string | undefined }) {
  const handlers = useRun(({ nodes }) => namesText(handlersOf(run, nodes)));
  const cause = useSkipCause(run, blockOutcomeLabel);
  const { skipped, retries = [] } = run;
  return (
    <div className={styles['report']} data-testid="flow-report">
      {skipped && (
        <p>
          {node} was skipped: <Drawn>{cause ?? skipReason(skipped, run.triggeredBy)}</Drawn>.
        </p>
      )}
      {handlers !== '' && (
        <p>
          {node} failed, and its error went to {handlers}.
        </p>
      )}
      {retries.length > 0 && <Retries run={run} />}
      <NestedCalls key={node} run={run} />
      {run.uncommitted !== undefined && run.uncommitted.size > 0 && (
        <p className={styles['quiet']}>
          Not committed, after a failure or in a dry run: {countText(run.uncommitted.size, 'write')}
          .
        </p>
      )}
    </div>
  );
}

const outcomeWord = (call: CallRun): string =>
  call.status === 'failed' ? failureWord(call) : callWord(call);

function Retries({ run }: { readonly run: CallRun }) {
  const { retries = [] } = run;
  return (
    <>
      <h4 className={styles['heading']}>{triesText(run)}</h4>
      <ol className={styles['rows']}>
        {retries.map(({ seq, error, delayMs }) => (
          <li key={seq} title={stripAnsi(error.message)}>
            <StateMark status="failed" /> <b>{failureWord({ error })}</b>
            <span className={styles['quiet']}>again after {durationText(delayMs * 1_000)}</span>
          </li>
        ))}
        <li>
          <StateMark status={run.status} /> <b>{outcomeWord(run)}</b>
          {run.status === 'failed' && <span className={styles['quiet']}>no further try</span>}
        </li>
      </ol>
    </>
  );
}

function NestedCalls({ run }: { readonly run: NodeRun }) {
  const [shown, setShown] = useState(CALLS_PER_PAGE);
  const stack = stackOf(run);
  if (stack === undefined) return null;
  const calls = listedCalls(run);
  const omitted = run.omitted?.calls ?? 0;
  return (
    <>
      <h4 className={styles['heading']}>
        {run.items === undefined ? stack.text : `${stack.text} items done`}
        {stack.failed > 0 && `, ${stack.failed} failed`}
      </h4>
      <ol className={styles['rows']} aria-label={`Calls of ${run.node}`}>
        {calls.slice(0, shown).map((call) => (
          <li key={call.node}>
            <NestedCall call={call} />
          </li>
        ))}
      </ol>
      {calls.length > shown && (
        <Button size="small" onPress={() => setShown(shown + CALLS_PER_PAGE)}>
          Show more of the other {calls.length - shown}
        </Button>
      )}
      {omitted > 0 && (
        <p className={styles['quiet']}>
          The trace leaves out {countText(omitted, 'further call')}, none of which failed.
        </p>
      )}
    </>
  );
}

function NestedCall({ call }: { readonly call: CallRun }) {
  const { node, status, skipped, error, result, retries, durationUs, worker } = call;
  const facts = [
    status === 'succeeded' ? undefined : outcomeWord(call),
    retries && triesText(call),
    durationUs === undefined ? undefined : durationText(durationUs),
    worker,
  ];
  const values = [...Object.entries(call.arguments ?? {}), ['result', result] as const];
  return (
    <details open={status === 'failed'}>
      <summary>
        <StateMark status={status} /> <code title={node}>{node.replace(/^[^/[]+\//u, '')}</code>
        <span className={styles['quiet']}>{facts.filter(Boolean).join(' · ')}</span>
      </summary>
      {skipped && <p className={styles['quiet']}>Skipped: {skipReason(skipped)}.</p>}
      {error && <p className={styles['error']}>{stripAnsi(error.message)}</p>}
      {values.map(
        ([name, text], at) =>
          text !== undefined && (
            <pre key={at} className={styles['json']} tabIndex={0}>
              {name}: {prettyJson(text)}
            </pre>
          ),
      )}
    </details>
  );
}

/** The edges out of the node, or into it if it was skipped. */
export function Edges({ run, edges }: FlowReportProps) {
  const isSkipped = run.skipped !== undefined;
  const triggers = isSkipped ? run.triggeredBy : run.triggers;
  if (triggers.every(({ taken }) => taken === undefined)) return null;
  const rows = edges.flatMap((edge, index) => {
    const trigger = triggers.find(({ from, to }) => from === edge.from && to === edge.to);
    return trigger === undefined ? [] : { edge, index, isTaken: takesEdge(trigger, index) };
  });
  return (
    <>
      <h4 className={styles['heading']}>{isSkipped ? 'Edges into it' : 'Where it led'}</h4>
      <ul className={styles['rows']}>
        {rows.map(({ edge: { from, to, parameter, when, value, required }, index, isTaken }) => (
          <li key={index} data-taken={isTaken}>
            <span>
              <code>{when ?? value ?? 'result'}</code> {isSkipped ? 'from' : 'to'}{' '}
              <b>{isSkipped ? from : to}</b>
              {parameter !== undefined && `, as ${parameter}`}
              {required === true && ', required'}
            </span>
            <span className={styles['quiet']}>{isTaken ? 'taken' : 'not taken'}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
