/**
 * The argument fields in one line: the required and the filled ones. The full form expands over the canvas.
 */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type FocusEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { Button } from '../../ui/Button.tsx';
import { ArgumentField } from './ArgumentField.tsx';
import type { ArgumentField as Field, FieldErrors } from './invocation-form.ts';
import styles from './RunBar.module.css';

interface ArgumentFieldsProps {
  readonly fields: readonly Field[];
  readonly texts: ReadonlyMap<string, string>;
  readonly errors: FieldErrors;
  /** There is no node yet. */
  readonly isEmpty: boolean;
  readonly onChange: (field: Field, text: string) => void;
}

/** With at most this many fields, optional ones are shown too. */
const FIELDS_PLAIN_MAX = 4;

/** Whether the line's content overflows it. */
function useOverflow(line: RefObject<HTMLElement | null>, content: unknown): boolean {
  const [isOver, setIsOver] = useState(false);
  useLayoutEffect(() => {
    const { current } = line;
    if (current === null) return undefined;
    const observer = new ResizeObserver(() => {
      setIsOver(current.scrollWidth > current.clientWidth + 1);
    });
    observer.observe(current);
    for (const field of current.children) observer.observe(field);
    return () => {
      observer.disconnect();
    };
  }, [line, content]);
  return isOver;
}

export function ArgumentFields({ fields, texts, errors, isEmpty, onChange }: ArgumentFieldsProps) {
  const [isOpen, setIsOpen] = useState(false);
  // An edited field stays visible, even after it is emptied.
  const [edited, setEdited] = useState<ReadonlySet<string>>(new Set());
  const [shownErrors, setShownErrors] = useState(errors);
  const line = useRef<HTMLDivElement>(null);
  const isNeeded = (field: Field) =>
    field.isRequired ||
    edited.has(field.id) ||
    errors.has(field.id) ||
    (texts.get(field.id) ?? '') !== '';
  const needed = fields.length > FIELDS_PLAIN_MAX ? fields.filter(isNeeded) : fields;
  const isOver = useOverflow(line, needed.length);
  const canUnfold = isOpen || isOver || needed.length < fields.length;
  if (fields.length === 0) {
    return (
      <p className={styles['noArguments']}>
        {isEmpty ? 'What the functions need is asked for here.' : 'Nothing to fill in: press Run.'}
      </p>
    );
  }
  // Expand on new errors, which the single line could hide.
  if (errors !== shownErrors) {
    setShownErrors(errors);
    const hasSentence = [...errors.keys()].some((id) => (texts.get(id) ?? '').trim() !== '');
    if (hasSentence || (errors.size > 0 && isOver)) setIsOpen(true);
  }
  const foldOnLeave = ({ currentTarget, relatedTarget }: FocusEvent) => {
    if (!currentTarget.contains(relatedTarget)) setIsOpen(false);
  };
  return (
    <div
      className={styles['argumentBox']}
      data-open={isOpen || undefined}
      data-over={isOver || undefined}
      onBlur={foldOnLeave}
      onKeyDown={(event) => {
        if (event.key === 'Escape') setIsOpen(false);
      }}
    >
      <div className={styles['arguments']} ref={line} role="group" aria-label="Arguments">
        {(isOpen ? fields : needed).map((field) => (
          <ArgumentField
            key={field.id}
            field={field}
            text={texts.get(field.id) ?? ''}
            error={errors.get(field.id)}
            onChange={(text) => {
              setEdited(new Set(edited).add(field.id));
              onChange(field, text);
            }}
          />
        ))}
      </div>
      {canUnfold && (
        <Button
          size="small"
          aria-expanded={isOpen}
          data-testid="all-arguments"
          onPress={() => {
            setIsOpen(!isOpen);
          }}
        >
          <span className={styles['count']}>{isOpen ? 'Fewer' : `All ${fields.length}`}</span>
          <span className={styles['noun']}>Inputs</span>
          {isOpen ? <ChevronUp size={14} aria-hidden /> : <ChevronDown size={14} aria-hidden />}
        </Button>
      )}
    </div>
  );
}
