/** Step's explanation of a read or a write, inside the panel. */
import { timelineOf } from '@stormglass/contract';
import { useMemo } from 'react';
import { Link, useLocation } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { useRunConflicts } from '../../base/backend/run-conflicts.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { useStepAddress } from '../../base/run/marks/use-step-address.ts';
import { Why, type WhyMoves } from '../step/panel/Why.tsx';
import { SentenceView } from '../step/SentenceView.tsx';
import { stepSentence } from '../step/step-sentence.ts';
import type { Access } from '../../base/run/marks/node-accesses.ts';
import panelStyles from '../step/panel/Panel.module.css';
import styles from './Inspector.module.css';

export function Explanation({ access }: { readonly access: Access }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const stepAddress = useStepAddress();
  const records = useRun((state) => state.records);
  const loaded = useRunConflicts((state) => state.timeline);
  // Until the writes of other runs have loaded, the run's own events explain what they can.
  const timeline = useMemo(
    () =>
      loaded?.bySeq.has(access.seq) === true
        ? loaded
        : timelineOf({ invocation: access.invocation, events: records }),
    [loaded, access, records],
  );
  const head = timeline.bySeq.get(access.seq);
  if (head === undefined) return null;
  const { key, seq } = access;
  const operation = access.kind === 'cache.read' ? 'read' : 'write';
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
      aria-label={`Why ${access.node} ${operation === 'read' ? 'read' : 'wrote'} this version of ${key}`}
      data-testid="why"
      className={`${panelStyles['sections']} ${styles['why']}`}
    >
      <p className={styles['sentence']}>
        <SentenceView sentence={stepSentence(timeline, head, key)} />
      </p>
      <Why scene={{ timeline, head, followed: key }} moves={moves} />
      <section>
        <Link href={stepAddress({ t: seq, key, why: 1 })} className={panelStyles['link'] ?? ''}>
          Show this {operation} in Step
        </Link>
      </section>
    </article>
  );
}
