/** The table of what an output would have done in recent runs. */
import type { NodeId } from '@stormglass/core';
import { Check } from 'lucide-react';
import { useState } from 'react';
import { useDocument } from '../../base/document/document-store.ts';
import { type Output, outputsOf } from '../../base/document/outputs.ts';
import { ageText } from '../../base/text/format-amount.ts';
import { usePastOutcomes } from '../fields/use-past-outcomes.ts';
import { verdictOf } from './would-have.ts';
import styles from './Forms.module.css';

export function WouldHave({ node, output }: { readonly node: NodeId; readonly output: Output }) {
  const { value: outcomes, problem } = usePastOutcomes(node);
  const siblings = outputsOf(useDocument(), node);
  const [nowMs] = useState(Date.now);
  if (outcomes === undefined) return <p className={styles['quiet']}>{problem?.detail}</p>;
  if (outcomes.length === 0)
    return (
      <p className={styles['quiet']}>After a run, this shows what the outcome would have done.</p>
    );
  return (
    <table className={styles['runs']} data-testid="would-have">
      <caption>In recent runs</caption>
      <tbody>
        {outcomes.map((outcome) => {
          const { isTaken, text } = verdictOf(output, siblings, outcome);
          return (
            <tr key={outcome.invocation} data-taken={isTaken}>
              <td className="ellipsis" title={text}>
                {isTaken === undefined ? text : <code>{text}</code>}
              </td>
              <td>
                {isTaken === true && <Check size={14} aria-hidden />}
                {isTaken !== undefined && (isTaken ? 'taken' : 'not taken')}
              </td>
              <td>{ageText(Math.max(0, nowMs - outcome.startedAtMs))}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
