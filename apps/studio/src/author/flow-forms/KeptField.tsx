/** An inspector's field whose text goes into the document on Enter, on saving, or when the focus leaves. */
import type { NodeId } from '@stormglass/core';
import { type KeyboardEvent, useId, useState } from 'react';
import { focusNode } from '../canvas/focus-node.ts';
import { Field } from '../../base/ui/Field.tsx';
import { type ExpressionProblem, isRefusal } from './expression-problem.ts';
import { ProblemAt } from './ProblemAt.tsx';
import styles from './Forms.module.css';

interface KeptFieldProps {
  /** Esc drops the typed text; without any, it leads back to this node. */
  readonly node: NodeId;
  readonly label: string;
  readonly value: string | number | undefined;
  readonly placeholder: string;
  readonly hint?: string | undefined;
  readonly isDisabled?: boolean;
  /** Is not asked about an empty text, which stands for the default. */
  readonly check: (text: string) => ExpressionProblem | string | undefined;
  readonly onKeep: (text: string | undefined) => void;
}

export function KeptField({ node, value, check, onKeep, ...field }: KeptFieldProps) {
  const id = useId();
  const kept = value?.toString() ?? '';
  const [draft, setDraft] = useState({ kept, text: kept });
  if (draft.kept !== kept) setDraft({ kept, text: kept });
  const { text } = draft;
  const problem = text.trim() === '' ? undefined : check(text);
  function keep() {
    if (!isRefusal(problem) && text !== kept) onKeep(text.trim() === '' ? undefined : text.trim());
  }
  function keepOnKey(event: KeyboardEvent) {
    const { key, ctrlKey, metaKey } = event;
    if (key === 'Enter' || (key === 's' && (ctrlKey || metaKey))) keep();
    if (key !== 'Escape') return;
    event.preventDefault();
    if (text === kept) focusNode(node);
    else setDraft({ kept, text: kept });
  }
  return (
    <div className={styles['kept']} onKeyDownCapture={keepOnKey}>
      <Field
        {...field}
        isMono
        value={text}
        error={typeof problem === 'object' ? '' : problem}
        {...(typeof problem === 'object' && { 'aria-describedby': id })}
        onChange={(typed) => setDraft({ kept, text: typed })}
        onBlur={keep}
      />
      {typeof problem === 'object' && <ProblemAt id={id} text={text} problem={problem} />}
    </div>
  );
}
