/** The popover that asks how long the nodes of a loop repeat. */
import { type DagEdge, FLOW_LIMITS } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { stopInteraction } from '../canvas/interaction-store.ts';
import { useCallees } from '../../base/document/callee-store.ts';
import { getDocument } from '../../base/document/document-store.ts';
import { isRefusal, optionsProblem } from './expression-problem.ts';
import { ExpressionInput } from './ExpressionInput.tsx';
import { loopOf, loopRefusal, whileOf } from './loop-plan.ts';
import { NodePopover } from './NodePopover.tsx';
import { PopoverFoot } from './PopoverFoot.tsx';
import { repeatNodes } from './repeat-nodes.ts';
import styles from './Forms.module.css';

export function RepeatPopover({ backEdge }: { readonly backEdge: DagEdge }) {
  const backend = useBackend();
  const [document] = useState(getDocument);
  const [text, setText] = useState(whileOf(backEdge) ?? 'result.');
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  const refusal = loopRefusal(document, useCallees(), backEdge);
  const problem = optionsProblem({ repeat: { while: text } });
  const ids = loopOf(document, backEdge).nodes.map(({ id }) => id);
  const names = new Intl.ListFormat('en-GB').format(ids);
  async function submit() {
    if (isBusy) return;
    setBusy(true);
    const message = await repeatNodes(backend, backEdge, text.trim());
    setBusy(false);
    setFailure(message);
    if (message === undefined) stopInteraction();
  }
  return (
    <NodePopover node={backEdge.from} label={`Repeat ${names}`}>
      {refusal === undefined && (
        <>
          <ExpressionInput
            node={backEdge.from}
            label={`Repeat ${names} while`}
            example="result.pending"
            text={text}
            problem={problem}
            onChange={setText}
            onSubmit={() => void submit()}
            isCondition
          />
          <p>
            {ids.length > 1 &&
              'The nodes move into a new DAG, which is published now, with their new functions. ' +
                'The change to this DAG stays a draft. '}
            {backEdge.parameter !== undefined && (
              <>
                Each further round gets the last result as <code>{backEdge.parameter}</code>.{' '}
              </>
            )}
            After {FLOW_LIMITS.roundsDefault} rounds it fails; Options has that limit.
          </p>
        </>
      )}
      {(refusal ?? failure) !== undefined && (
        <p role="alert" className={styles['problem']}>
          {refusal ?? failure}
        </p>
      )}
      <PopoverFoot
        action="Repeat"
        isDisabled={isRefusal(refusal ?? problem)}
        onPress={() => void submit()}
      />
    </NodePopover>
  );
}
