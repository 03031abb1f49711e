/** Warns when the trace or graph is incomplete. */
import { callOf, type InvocationTrace } from '@stormglass/contract';
import { memo } from 'react';
import { Notice } from '../../base/ui/Notice.tsx';
import type { SteppedRun } from './use-stepped-run.ts';
import styles from './Step.module.css';

function omittedText({ events }: InvocationTrace): string | undefined {
  const lastOfCall = new Map(
    events
      .filter((event) => event.kind === 'events.omitted')
      .map((event) => [callOf(event), event]),
  );
  const omitted = lastOfCall
    .values()
    .reduce((sum, { reads, writes, messages }) => sum + reads + writes + messages, 0);
  if (omitted === 0) return undefined;
  const traced = events.filter(
    ({ kind, of }) => of === undefined && (kind === 'cache.read' || kind === 'cache.write'),
  );
  return `${traced.length.toLocaleString('en')} reads and writes are here. ${omitted.toLocaleString('en')} more were only counted.`;
}

function TraceNoticesView({ run: { trace, graph } }: { readonly run: SteppedRun }) {
  const sentences = [
    trace.missing,
    omittedText(trace),
    trace.othersOmitted === true && 'Other runs did more with these keys than is shown.',
    graph.isFromTrace && 'The DAG of then could not be loaded. Its nodes are placed anew.',
  ].filter((sentence) => typeof sentence === 'string');
  if (sentences.length === 0) return null;
  return (
    <div className={styles['notices']}>
      <Notice tone="warning">{sentences.join(' ')}</Notice>
    </div>
  );
}

export const TraceNotices = memo(TraceNoticesView);
