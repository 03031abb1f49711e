/** The field for a condition or a part. It completes paths, and shows the parser's error. */
import type { NodeId } from '@stormglass/core';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { type ExpressionProblem, isRefusal } from './expression-problem.ts';
import { Button } from '../../base/ui/Button.tsx';
import { openPanel } from '../../base/document/panel-store.ts';
import { endTyping } from '../../base/document/typed-gesture.ts';
import { useKnownSubjects } from '../fields/use-known-result.ts';
import { ProblemAt } from './ProblemAt.tsx';
import { comparisonsFor, completed, type Member, membersFor } from './would-have.ts';
import { offeredCommands } from '../../base/ui/commands.ts';
import styles from './Forms.module.css';

interface ExpressionInputProps {
  readonly node: NodeId;
  readonly label: string;
  readonly example: string;
  readonly placeholder?: string | undefined;
  readonly text: string;
  readonly problem: ExpressionProblem | undefined;
  readonly onChange: (text: string) => void;
  /** Enter was pressed, and the text has no problem. */
  readonly onSubmit: () => void;
  /** A field is then offered its comparisons. */
  readonly isCondition?: boolean;
}

export function ExpressionInput({
  node,
  label,
  example,
  placeholder,
  text,
  problem,
  onChange,
  onSubmit,
  isCondition = false,
}: ExpressionInputProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [active, setActive] = useState(-1);
  const [refused, setRefused] = useState<string>();
  const subjects = useKnownSubjects(node);
  const members = membersFor(text, subjects);
  const comparisons = isCondition ? comparisonsFor(text, subjects) : [];
  // A text that only lacks its end is still being typed.
  const isShown = problem !== undefined && (problem.at < text.length || refused === text);
  useEffect(() => {
    document.querySelector(`[id="${id}-${active}"]`)?.scrollIntoView({ block: 'nearest' });
  }, [id, active]);

  function change(next: string) {
    setActive(-1);
    onChange(next);
  }
  const complete = (member: Member) => change(completed(text, member));

  function onKeyDown(event: KeyboardEvent) {
    const { key, shiftKey } = event;
    const member = members[key === 'Tab' && !shiftKey ? Math.max(active, 0) : active];
    if (key === 'ArrowDown') setActive(Math.min(active + 1, members.length - 1));
    else if (key === 'ArrowUp') setActive(Math.max(active - 1, -1));
    else if ((key === 'Enter' || key === 'Tab') && member !== undefined) complete(member);
    else if (key !== 'Enter') return;
    else if (problem === undefined || !isRefusal(problem)) onSubmit();
    else {
      setRefused(text);
      input.current?.setSelectionRange(problem.at, problem.at);
    }
    event.preventDefault();
  }

  return (
    <div className={styles['expression']}>
      <label htmlFor={id}>{label}</label>
      <input
        ref={input}
        id={id}
        className={styles['input']}
        data-testid="expression"
        role="combobox"
        aria-expanded={members.length > 0}
        aria-controls={`${id}-members`}
        aria-activedescendant={active === -1 ? undefined : `${id}-${active}`}
        aria-invalid={isShown}
        aria-describedby={`${id}-note`}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        placeholder={placeholder}
        onBlur={() => {
          endTyping();
          setRefused(text);
        }}
        onChange={(event) => change(event.target.value)}
        onKeyDown={onKeyDown}
      />
      {isShown ? (
        <ProblemAt id={`${id}-note`} text={text} problem={problem} />
      ) : (
        <p id={`${id}-note`} className={styles['quiet']}>
          For example <code>{example}</code>
        </p>
      )}
      {comparisons.length > 0 && (
        <div className={styles['buttons']} role="group" aria-label="Comparisons">
          {comparisons.map((comparison) => (
            <Button
              key={comparison}
              size="small"
              onPress={() => {
                change(`${text} ${comparison}`);
                input.current?.focus();
              }}
            >
              <code className="ellipsis" title={comparison}>
                {comparison}
              </code>
            </Button>
          ))}
        </div>
      )}
      {text === 'result.' && members.length === 0 && (
        <p className={styles['quiet']}>
          No field of {node} is known yet.{' '}
          <Button variant="link" size="small" onPress={() => offeredCommands().get('try')?.()}>
            Try the DAG
          </Button>
          , which writes and sends nothing, or{' '}
          <Button variant="link" size="small" onPress={() => openPanel(node, 'mock')}>
            mock a result
          </Button>
          .
        </p>
      )}
      <div
        id={`${id}-members`}
        role="listbox"
        aria-label="Fields"
        className={styles['members']}
        hidden={members.length === 0}
      >
        {members.map((member, index) => (
          <div
            key={member.path}
            id={`${id}-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            className={styles['member']}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => complete(member)}
          >
            <span>{member.path}</span>
            <span className="ellipsis" title={member.text}>
              {member.text}
            </span>
          </div>
        ))}
      </div>
    </div>
  );
}
