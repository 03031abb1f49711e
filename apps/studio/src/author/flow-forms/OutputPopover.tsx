/** The popovers that add an output, and that take its condition or its part. */
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { putOutput } from '../canvas/gestures.ts';
import {
  interact,
  type Interaction,
  showNote,
  stopInteraction,
} from '../canvas/interaction-store.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { nodeIn, type Output, outputText } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { passesQuestion } from '../../base/text/wait-outcomes.ts';
import { type Choice, Choices } from './Choices.tsx';
import { isRefusal, outputProblem, typedExpression } from './expression-problem.ts';
import { ExpressionInput } from './ExpressionInput.tsx';
import { NodePopover } from './NodePopover.tsx';
import { PopoverFoot } from './PopoverFoot.tsx';
import { WouldHave } from './WouldHave.tsx';

export function keepOutput(node: NodeId, before: Output | undefined, after: Output): void {
  stopInteraction();
  putOutput(node, before, after);
  if (before === undefined) showNote('Drag the new output to a node, or press C, to connect it.');
}

function branch(node: NodeId, output: Output): void {
  stopInteraction();
  performGesture(
    `Branch on the result of ${node}`,
    { type: 'set-output', node, after: output },
    { type: 'set-output', node, after: { when: 'else' } },
  );
  showNote(`Drag ${outputText(output)} and else to the nodes that follow.`);
}

export function AddOutputPopover({ node }: { readonly node: NodeId }) {
  const type = (field: keyof Output) => () =>
    interact({ kind: 'editing-output', node, output: undefined, field });
  const add = (when: string) => () => keepOutput(node, undefined, { when });
  const source = nodeIn(useDocument(), node);
  const lacksTimeout = source?.wait !== undefined && !passesQuestion(source);
  const onTimeout = {
    title: 'Timed out',
    hint: 'Goes on if nobody answers in time',
    choose: add('timeout'),
  };
  const choices: readonly Choice[] = [
    { title: 'When', hint: 'Goes on if a condition holds of the result', choose: type('when') },
    { title: 'Else', hint: 'Goes on if no condition holds', choose: add('else') },
    ...(lacksTimeout ? [onTimeout] : []),
    { title: 'On error', hint: 'Goes on if the call fails', choose: add('error') },
    { title: 'A part of it', hint: 'Carries only a part of the result', choose: type('value') },
  ];
  return (
    <NodePopover node={node} label={`Add an output to ${node}`}>
      <Choices label="Outputs" choices={choices} />
    </NodePopover>
  );
}

const EXAMPLES = {
  when: { result: 'result.total > 500', error: "error.name == 'Busy'" },
  value: { result: 'result.items', error: 'error.message' },
};

export function OutputPopover({
  node,
  output,
  field,
  text: given,
  hasElse = false,
}: Extract<Interaction, { kind: 'editing-output' }>) {
  const about =
    given === undefined && output !== undefined && outputKindOf(output) === 'error'
      ? 'error'
      : 'result';
  const first = given ?? output?.[field] ?? `${about}.`;
  const [text, setText] = useState(first);
  const meant = typedExpression({ ...output }, field, text);
  const problem = outputProblem({ ...output, [field]: meant }, field);
  const typed = { ...output, [field]: meant.trim() };
  const submit = () => (hasElse ? branch(node, typed) : keepOutput(node, output, typed));
  const label = field === 'when' ? `Go on after ${node} when` : `The part of the ${about} to carry`;
  return (
    <NodePopover
      node={node}
      label={`Output of ${node}`}
      onLeave={() => {
        if (problem === undefined && text !== first) submit();
      }}
    >
      <ExpressionInput
        node={node}
        label={label}
        example={EXAMPLES[field][about]}
        text={text}
        problem={problem}
        onChange={setText}
        onSubmit={submit}
        isCondition={field === 'when'}
      />
      {problem === undefined && <WouldHave node={node} output={typed} />}
      <PopoverFoot action="Keep" isDisabled={isRefusal(problem)} onPress={submit} />
    </NodePopover>
  );
}
