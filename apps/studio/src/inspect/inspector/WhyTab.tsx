/** Why a node of a flow went the way it did, and Step's explanation of each of its reads. */
import { type NodeRun, type ReadRecord, timelineOf } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useMemo } from 'react';
import { Link, useLocation } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { useRunConflicts } from '../../base/backend/run-conflicts.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { useStepAddress } from '../../base/run/marks/use-step-address.ts';
import { Why, type WhyMoves } from '../step/panel/Why.tsx';
import { SentenceView } from '../step/SentenceView.tsx';
import { stepSentence } from '../step/step-sentence.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { FlowReport, hasFlowReport } from './FlowReport.tsx';
import { NoRunYet } from './NoRunYet.tsx';
import panelStyles from '../step/panel/Panel.module.css';
import styles from './Inspector.module.css';

interface WhyTabProps {
  readonly node: NodeId;
  readonly run: NodeRun | undefined;
}

export function WhyTab({ node, run, edges }: WhyTabProps & { readonly edges: readonly DagEdge[] }) {
  const isReadChosen = useRun(({ selectedSeq }) =>
    run?.reads.some(({ seq }) => seq === selectedSeq),
  );
  if (run === undefined || !hasFlowReport(run)) return <WhyReads node={node} run={run} />;
  const report = <FlowReport run={run} edges={edges} />;
  if (run.reads.length === 0) return report;
  // A read that was asked about must not be hidden below a long list.
  return (
    <>
      {isReadChosen !== true && report}
      <WhyReads node={node} run={run} />
      {isReadChosen === true && report}
    </>
  );
}

function WhyReads({ node, run }: WhyTabProps) {
  const backend = useBackend();
  const selectedSeq = useRun((state) => state.selectedSeq);
  if (run === undefined) return <NoRunYet what="reads, each with its reason" />;
  const { reads } = run;
  const chosen = Math.max(
    0,
    reads.findIndex((read) => read.seq === selectedSeq),
  );
  const read = reads[chosen];
  if (read === undefined) {
    return <p className={styles['empty']}>{node} read no key, so there is nothing to explain.</p>;
  }
  const go = (index: number) => {
    runStoreOf(backend).selectRecord(reads[index]?.seq);
  };
  return (
    <div data-testid="why">
      <div className={styles['reader']}>
        <span className={styles['quiet']}>
          read {chosen + 1} of {reads.length}
          {(run.omitted?.reads ?? 0) > 0 && ' in the trace'}
        </span>
        <span className={styles['actions']}>
          <IconButton
            label="Previous read"
            isDisabled={chosen === 0}
            onPress={() => {
              go(chosen - 1);
            }}
          >
            <ChevronLeft size={16} aria-hidden />
          </IconButton>
          <IconButton
            label="Next read"
            isDisabled={chosen === reads.length - 1}
            onPress={() => {
              go(chosen + 1);
            }}
          >
            <ChevronRight size={16} aria-hidden />
          </IconButton>
        </span>
      </div>
      <Explanation read={read} />
    </div>
  );
}

function Explanation({ read }: { readonly read: ReadRecord }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const stepAddress = useStepAddress();
  const records = useRun((state) => state.records);
  const loaded = useRunConflicts((state) => state.timeline);
  // Until the writes of other runs have loaded, the run's own events explain what they can.
  const timeline = useMemo(
    () =>
      loaded?.bySeq.has(read.seq) === true
        ? loaded
        : timelineOf({ invocation: read.invocation, events: records }),
    [loaded, read, records],
  );
  const head = timeline.bySeq.get(read.seq);
  if (head === undefined) return null;
  const { key, seq } = read;
  const moves: WhyMoves = {
    compare: (other, stays?: typeof head) =>
      navigate(stepAddress({ t: seq, key, a: (stays ?? head).record.seq, b: other.record.seq })),
    follow: (other) =>
      runStoreOf(backend).selectRecord(
        timeline.steps[head.step]?.find((one) => one.key === other)?.record.seq,
      ),
  };
  return (
    <article
      aria-label={`Why ${read.node} read this version of ${key}`}
      className={panelStyles['sections']}
    >
      <h3 className={styles['sentence']}>
        <SentenceView sentence={stepSentence(timeline, head, key)} />
      </h3>
      <Why scene={{ timeline, head, followed: key }} moves={moves} />
      <section>
        <Link href={stepAddress({ t: seq, key, why: 1 })} className={panelStyles['link'] ?? ''}>
          Show this read in Step
        </Link>
      </section>
    </article>
  );
}
