/** The presenter's own window: this step, the counts, the next step, who is aside, and the lesson's advice. */
import type { PersonSummary } from '@stormglass/contract';
import type { Answer, Lesson } from '@stormglass/lessons';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { countText } from '../../../base/text/format-amount.ts';
import { Phrase, Prose } from '../prose/Prose.tsx';
import { KeyList } from './KeyList.tsx';
import { usePolled } from './use-polled.ts';
import { tallyOf, type Vote } from './votes.ts';
import styles from './Notes.module.css';

interface NotesProps {
  readonly lesson: Lesson;
  readonly step: number;
  readonly vote: Vote;
  readonly onPress: (key: string) => void;
}

export function Notes({ lesson, step, vote, onPress }: NotesProps) {
  const [now, next] = [
    ...lesson.steps,
    { title: 'Remember', prose: lesson.reveal, answers: undefined },
  ].slice(step - 1);

  return (
    <main className={styles['notes']}>
      <div>
        <h1>
          {step}. <Phrase prose={now?.title ?? ''} />
        </h1>
        <Prose prose={now?.prose ?? []} />
        {now?.answers && <AnswerNotes answers={now.answers} vote={vote} />}
        {next && (
          <>
            <h2>
              Next: <Phrase prose={next.title} />
            </h2>
            <Prose prose={next.prose} />
          </>
        )}
      </div>
      <div>
        <h2>For the teacher</h2>
        <Prose prose={lesson.teacher} />
        <Aside />
      </div>
      <KeyList onPress={onPress} />
    </main>
  );
}

export function Aside() {
  const aside = usePolled<PersonSummary>('/people')?.filter(({ status }) => status === 'aside');
  if (aside === undefined) return null;
  const names = aside.map(({ name, step }) =>
    step === undefined ? name : `${name} (step ${step})`,
  );
  return (
    <>
      <h2>Not following: {aside.length}</h2>
      <p>{names.join(', ') || 'Everybody is on your slide.'}</p>
    </>
  );
}

export function AnswerNotes({
  answers,
  vote,
}: {
  readonly answers: readonly Answer[];
  readonly vote: Vote;
}) {
  const hasCounts = vote.status === 'closed' || vote.status === 'shown';
  return (
    <ol aria-label="Answers">
      {answers.map(({ text, isRight, why }, index) => {
        const { count, before } = tallyOf(vote, index);
        return (
          <li key={numberOf(index)} data-right={isRight}>
            <b>
              {numberOf(index)}. <Phrase prose={text} /> {isRight && '(right)'}
            </b>{' '}
            {hasCounts && (
              <data value={count}>
                {countText(count, 'vote')}
                {before !== undefined && `, was ${before}`}
              </data>
            )}
            <Prose prose={why} />
          </li>
        );
      })}
    </ol>
  );
}
