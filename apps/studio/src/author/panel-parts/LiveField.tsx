/**
 * A field of the panel. Each text that is valid applies immediately; any other stays here, with its reason.
 */
import { useId, useState } from 'react';
import { endTyping } from '../../base/document/typed-gesture.ts';
import { Field } from '../../base/ui/Field.tsx';
import { type ExpressionProblem, isRefusal } from '../flow-forms/expression-problem.ts';
import { ProblemAt } from '../flow-forms/ProblemAt.tsx';

interface LiveFieldProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly value: string | number | undefined;
  readonly placeholder?: string | undefined;
  readonly hint?: string | undefined;
  readonly isDisabled?: boolean;
  readonly rows?: number;
  /** Is not asked about an empty text, which stands for the default. */
  readonly check?: (text: string) => ExpressionProblem | string | undefined;
  /** Gets the text without the whitespace around it. */
  readonly onChange: (text: string | undefined) => void;
  readonly 'data-testid'?: string;
}

/**
 * The text as it is typed, which the stored value may spell differently. A change from elsewhere, such as an
 * undo, replaces it.
 */
export function useTypedText(stored: string) {
  const [state, setState] = useState({ stored, text: stored, isOwn: false });
  if (state.stored !== stored)
    setState({ stored, text: state.isOwn ? state.text : stored, isOwn: false });
  const type = (text: string) => {
    setState({ stored, text, isOwn: true });
    setTimeout(() => setState((now) => (now.isOwn ? { ...now, isOwn: false } : now)));
  };
  return [state.text, type] as const;
}

export function LiveField({ value, check, onChange, ...field }: LiveFieldProps) {
  const id = useId();
  const [text, setText] = useTypedText(value?.toString() ?? '');
  const problemOf = (one: string) => (one.trim() === '' ? undefined : check?.(one));
  const problem = problemOf(text);
  return (
    <div>
      <Field
        {...field}
        isMono
        validationBehavior="aria"
        value={text}
        error={typeof problem === 'object' ? '' : problem}
        {...(typeof problem === 'object' && { 'aria-describedby': id })}
        onChange={(typed) => {
          setText(typed);
          if (!isRefusal(problemOf(typed))) onChange(typed.trim() || undefined);
        }}
        onBlur={endTyping}
      />
      {typeof problem === 'object' && <ProblemAt id={id} text={text} problem={problem} />}
    </div>
  );
}
