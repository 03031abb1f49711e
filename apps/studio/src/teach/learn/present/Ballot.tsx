/** The answers below the picture. Their counts stay hidden until the reveal, so that nobody copies them. */
import { type Answer, plainText } from '@stormglass/lessons';
import { Check } from 'lucide-react';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { isInClass, useClass } from '../../../base/class/class-store.ts';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';
import { Phrase } from '../prose/Prose.tsx';
import { handsFor, tallyOf, turnoutOf, type Vote } from './votes.ts';
import styles from './Ballot.module.css';

interface BallotProps {
  readonly answers: readonly Answer[];
  readonly vote: Vote;
  readonly isCounting: boolean;
  /** In the footer the answers have one low row, and the slide shows the turnout. */
  readonly isInFooter?: boolean;
}

const talliesOf = (answers: readonly Answer[], vote: Vote) =>
  answers.map((answer, index) => ({ ...answer, ...tallyOf(vote, index), number: numberOf(index) }));

export function Ballot({ answers, vote, isCounting, isInFooter }: BallotProps) {
  const isShown = vote.status === 'shown';
  const tallied = talliesOf(answers, vote);
  const total = tallied.reduce((sum, { count }) => sum + count, 0);
  return (
    <section className={styles['ballot']} aria-label="Answers" data-low={isInFooter}>
      <ol>
        {tallied.map(({ number, text, isRight, count, before }, index) => (
          <li
            key={number}
            data-right={isShown && isRight}
            style={{ flexGrow: Math.min(plainText(text).length, 60) + 8 }}
          >
            <b>
              {isShown && isRight ? <Check role="img" aria-label={`${number}, right`} /> : number}
            </b>{' '}
            <span>
              <Phrase prose={text} />
            </span>{' '}
            {isShown && (total > 0 || before !== undefined) ? (
              <>
                <p>
                  <strong>{count}</strong> {before !== undefined && <small>was {before}</small>}
                </p>
                <i style={{ width: `${(100 * count) / Math.max(total, 1)}%` }} />
              </>
            ) : (
              isCounting && <strong>{handsFor(vote.hands, index)}</strong>
            )}
          </li>
        ))}
      </ol>
      {!isShown && !isInFooter && vote.status !== 'ready' && <Turnout vote={vote} />}
    </section>
  );
}

/** After the reveal: the reason of the right answer. The phones also have those of the others. */
export function Explanation({ answers }: Pick<BallotProps, 'answers'>) {
  const at = answers.findIndex(({ isRight }) => isRight);
  const right = answers[at];
  return (
    right && (
      <div className={styles['why']}>
        <h2>Why answer {numberOf(at)} is right</h2>
        <Phrase prose={right.why} />
      </div>
    )
  );
}

function Turnout({ vote }: Pick<BallotProps, 'vote'>) {
  const hasClass = useClass(isInClass);
  const here = useClass(({ people }) => people?.here ?? 0);
  const { answered, total } = turnoutOf(vote, here);
  const count = (
    <>
      <p>
        <strong>{answered}</strong>{' '}
        {hasClass ? `of ${total} answers` : answered === 1 ? 'hand' : 'hands'}
      </p>
      {hasClass && (
        <div className={styles['meter']}>
          <i style={{ width: `${(100 * answered) / Math.max(total, 1)}%` }} />
        </div>
      )}
    </>
  );
  return (
    <div className={styles['turnout']}>
      {hasClass && vote.status === 'open' ? <Invitation size="small">{count}</Invitation> : count}
    </div>
  );
}
