/** The parser's reason, below the text with its position marked. */
import type { ExpressionProblem } from './expression-problem.ts';
import styles from './Forms.module.css';

interface ProblemAtProps {
  readonly id: string;
  readonly text: string;
  readonly problem: ExpressionProblem;
}

export function ProblemAt({ id, text, problem: { reason, at } }: ProblemAtProps) {
  return (
    <div id={id} role="alert" className={styles['problem']}>
      <code aria-hidden>
        {text.slice(0, at)}
        <mark>{text[at] ?? ' '}</mark>
        {text.slice(at + 1)}
      </code>
      <p>
        <span className="visually-hidden">At character {at + 1}: </span>
        {reason
          .split('`')
          .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
        .
      </p>
    </div>
  );
}
