/** Asks how long the nodes of a loop repeat, after a line was drawn back to one of them. */
import { type DagEdge, FLOW_LIMITS } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useCallees } from '../../base/document/callee-store.ts';
import { getDocument } from '../../base/document/document-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { Button } from '../../base/ui/Button.tsx';
import { stopInteraction } from '../canvas/interaction-store.ts';
import { isRefusal, optionsProblem } from '../flow-forms/expression-problem.ts';
import { ExpressionInput } from '../flow-forms/ExpressionInput.tsx';
import { loopOf, loopRefusal, whileOf } from '../flow-forms/loop-plan.ts';
import { repeatNodes } from '../flow-forms/repeat-nodes.ts';
import { Hint, PanelNotice } from '../panel-parts/parts.tsx';
import { focusIn } from '../panel-parts/use-asked-row.ts';

/** It has a button, unlike all else in the panel, since several nodes are published as a sub-DAG. */
export function RepeatOffer({ backEdge }: { readonly backEdge: DagEdge }) {
  const backend = useBackend();
  const [document] = useState(getDocument);
  const [text, setText] = useState(whileOf(backEdge) ?? 'result.');
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => focusIn(box, 'end'), []);
  const refusal = loopRefusal(document, useCallees(), backEdge);
  const problem = optionsProblem({ repeat: { while: text } });
  const ids = loopOf(document, backEdge).nodes.map(({ id }) => id);
  async function submit() {
    if (isBusy) return;
    setBusy(true);
    const message = await repeatNodes(backend, backEdge, text.trim());
    setBusy(false);
    setFailure(message);
    if (message === undefined) stopInteraction();
  }
  const actions = (
    <>
      <Button
        size="small"
        variant="primary"
        isDisabled={isRefusal(refusal ?? problem)}
        onPress={() => submit()}
      >
        Repeat
      </Button>
      <Button size="small" onPress={stopInteraction}>
        Cancel
      </Button>
    </>
  );
  return (
    <div ref={box} role="group" aria-label={`Repeat ${namesText(ids)}`}>
      <PanelNotice asks actions={actions}>
        {refusal === undefined && (
          <>
            <ExpressionInput
              node={backEdge.from}
              label={`Repeat ${namesText(ids)} while`}
              example="result.pending"
              text={text}
              problem={problem}
              onChange={setText}
              onSubmit={() => void submit()}
              isCondition
            />
            <Hint>
              {ids.length > 1 &&
                'The nodes move into a new DAG, which is published now, with their new functions. ' +
                  'The change to this DAG stays a draft. '}
              {backEdge.parameter !== undefined &&
                `Each further round gets the last result as ${backEdge.parameter}. `}
              After {FLOW_LIMITS.roundsDefault} rounds it fails; More has that limit.
            </Hint>
          </>
        )}
        {(refusal ?? failure) !== undefined && <p role="alert">{refusal ?? failure}</p>}
      </PanelNotice>
    </div>
  );
}
