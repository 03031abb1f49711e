/** Warns when the trace or graph is incomplete, or the run wrote nothing. Names its family and handler. */
import { callOf, type InvocationTrace } from '@stormglass/contract';
import { memo } from 'react';
import { RelatedRuns } from '../../base/run/marks/RelatedRuns.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import type { SteppedRun } from './use-stepped-run.ts';
import styles from './Step.module.css';

/** A call's later count supersedes its earlier one. */
const countsOf = ({ events }: InvocationTrace) =>
  new Map(
    events
      .filter((event) => event.kind === 'events.omitted')
      .map((event) => [callOf(event), event]),
  ).values();

function omittedCallsText(trace: InvocationTrace): string | undefined {
  const omitted = countsOf(trace).reduce((sum, { calls = 0 }) => sum + calls, 0);
  return omitted === 0 ? undefined : `The steps leave out ${countText(omitted, 'call')}.`;
}

function omittedText(trace: InvocationTrace): string | undefined {
  const omitted = countsOf(trace).reduce(
    (sum, { reads, writes, messages }) => sum + reads + writes + messages,
    0,
  );
  if (omitted === 0) return undefined;
  const traced = trace.events.filter(
    ({ kind, of }) => of === undefined && (kind === 'cache.read' || kind === 'cache.write'),
  );
  return `${traced.length.toLocaleString('en')} reads and writes are here. ${omitted.toLocaleString('en')} more were only counted.`;
}

interface TraceNoticesProps {
  readonly run: SteppedRun;
  readonly isOtherMissing: boolean;
}

function TraceNoticesView({ run: { trace, status, graph }, isOtherMissing }: TraceNoticesProps) {
  const sentences = [
    isOtherMissing &&
      'The other run cannot be shown: it has no trace, or neither run used this key.',
    status?.isDryRun === true && 'This was a dry run: none of its writes was committed.',
    trace.missing,
    omittedCallsText(trace),
    omittedText(trace),
    trace.othersOmitted === true && 'Other runs did more with these keys than is shown.',
    graph.isFromTrace &&
      'The DAG version of this run could not be loaded, so its nodes were laid out again.',
  ].filter((sentence) => typeof sentence === 'string');
  const { retryOf, retriedBy, supersededBy, handles, handledBy } = trace;
  const isRelated = (retryOf ?? retriedBy ?? supersededBy ?? handles ?? handledBy) !== undefined;
  if (sentences.length === 0 && !isRelated) return null;
  return (
    <div className={styles['notices']}>
      {sentences.length > 0 && <Notice tone="warning">{sentences.join(' ')}</Notice>}
      {isRelated && (
        <Notice tone="info">
          <RelatedRuns run={{ retryOf, retriedBy, supersededBy, handles, handledBy }} />
        </Notice>
      )}
    </div>
  );
}

export const TraceNotices = memo(TraceNoticesView);
