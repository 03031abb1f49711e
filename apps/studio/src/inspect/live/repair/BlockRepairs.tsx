/** The repairs of a lost update in a drawn DAG. None of them needs code. */
import type { Repair } from '@stormglass/functions/repair';
import { ArrowRight, Lock, Tally5 } from 'lucide-react';
import { useState } from 'react';
import {
  countInsteadFix,
  type CountPlan,
  countPlanOf,
} from '../../../author/drawing/count-instead.ts';
import { useSketch } from '../../../author/drawing/use-drawing.ts';
import { applyFix } from '../../../author/edits/actions.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { entryOf } from '../../../base/blocks/kinds/table.ts';
import { partsText } from '../../../base/blocks/parts.ts';
import { formWordsOf } from '../../../base/blocks/form-words.ts';
import { BlockIcon, Sentence } from '../../../base/blocks/Sentence.tsx';
import { useOpenDocument } from '../../../base/document/document-store.ts';
import type { Form } from '../../../base/document/forms.ts';
import { trafficStoreOf } from '../../../base/traffic/traffic-store.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import type { Offer } from './use-repairs.ts';
import styles from './Repair.module.css';
import { pressOnce } from '../../../base/ui/press-once.ts';

function Replacement({ plan, lostKey }: { readonly plan: CountPlan; readonly lostKey: string }) {
  const { say, partsOf } = formWordsOf(useSketch().program);
  const line = (form: Form | undefined, isBrief: boolean) =>
    form && (
      <p key={form.block}>
        <BlockIcon look={entryOf(form)} />{' '}
        <Sentence parts={say(form)[isBrief ? 'brief' : 'parts']} />
      </p>
    );
  return (
    <>
      <div className={styles['replacement']}>
        <div>{[plan.get, plan.add, plan.put].map(({ form }) => line(form, true))}</div>
        <ArrowRight size={16} role="img" aria-label="become" />
        {line(plan.count, false)}
      </div>
      <p className={styles['quiet']}>
        <code>{lostKey}</code> holds a plain number. A counter needs a key of its own, so{' '}
        <i>Count</i> starts at 0 in <code>{partsText(partsOf(plan.count.key, 'key', true))}</code>.
        The old key stays as it is, and other DAGs still read it.
      </p>
    </>
  );
}

interface BlockRepairsProps {
  readonly offer: Offer;
  /** The node of the *Put* that has lost an update. */
  readonly put: string;
  readonly lostKey: string;
  readonly onApplied: (repair: Repair | 'count') => void;
}

export function BlockRepairs({ offer, put, lostKey, onApplied }: BlockRepairsProps) {
  const backend = useBackend();
  const plan = countPlanOf(useSketch(), put);
  const dag = useOpenDocument(({ name }) => name);
  const isPublished = useOpenDocument(({ saved }) => saved !== undefined);
  const [refusal, setRefusal] = useState<string>();
  const serializable = offer.repairs.find(({ kind }) => kind === 'serializable');
  async function count() {
    const traffic = trafficStoreOf(backend).getState();
    if (traffic?.dag === dag) traffic.stop();
    const reason = await applyFix(backend, countInsteadFix(put));
    setRefusal(reason);
    if (reason === undefined) onApplied('count');
  }
  const choices = [
    plan && (
      <li key="count">
        <button type="button" data-testid="repair-count" onClick={() => void pressOnce(count)}>
          <Tally5 size={16} aria-hidden />
          <b>Count instead</b>
          <span>Loses nothing, and no run waits</span>
          <ArrowRight size={16} aria-hidden />
        </button>
      </li>
    ),
    serializable && (
      <li key="serializable">
        <button
          type="button"
          data-testid="repair-serializable"
          onClick={() => (offer.apply(serializable), onApplied(serializable))}
        >
          <Lock size={16} aria-hidden />
          <b>Run at Serializable</b>
          <span>Keeps the blocks and the key. Runs take turns</span>
          <ArrowRight size={16} aria-hidden />
        </button>
      </li>
    ),
  ];
  return (
    <>
      {plan !== undefined && <Replacement plan={plan} lostKey={lostKey} />}
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
      {/* A published DAG has a count that its users would not want to start again. */}
      <ul className={styles['repairs']}>{isPublished ? choices.toReversed() : choices}</ul>
      {plan === undefined && serializable === undefined && (
        <p className={styles['quiet']}>
          This DAG is Serializable already. Check the level that its caller or its trigger asks for.
        </p>
      )}
    </>
  );
}
