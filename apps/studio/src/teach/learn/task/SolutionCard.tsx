/** A solution with the result of its search and, while it is open, the story that breaks it. */
import { type Grade, isSolved, type LessonWithTask, type Prose } from '@stormglass/lessons';
import { Check, CircleHelp, Link, OctagonAlert } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { writeClipboard } from '../../../base/ui/clipboard.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { Phrase } from '../prose/Prose.tsx';
import { StoryStage } from '../stage/Story.tsx';
import { addressOf } from '../state/route.ts';
import { Remarks } from './Remarks.tsx';
import { RuleResult } from './RuleResult.tsx';
import { nextLimitOf, type Search } from './search.ts';
import { failedRuleOf, ruleWords, searchPhrase, searchWords } from './task-words.ts';
import cards from '../Cards.module.css';
import styles from './Task.module.css';

interface SolutionProps {
  readonly lesson: LessonWithTask;
  readonly solution: string;
}

interface SolutionCardProps extends SolutionProps {
  readonly title: Prose | string;
  readonly why?: Prose;
  readonly search: Search | undefined;
  readonly isOpen: boolean;
  readonly onPress: () => void;
  readonly onContinue: () => void;
}

function lookOf(search: Search) {
  if (search.status === 'running') return 'chosen';
  if (search.status === 'failed') return 'broken';
  if (isSolved(search.grade)) return 'right';
  return search.grade.verdict === 'holds' || 'stoppedAt' in search.grade ? 'doubtful' : 'broken';
}

export function SolutionCard({
  lesson,
  solution,
  title,
  why,
  search,
  isOpen,
  onPress,
  onContinue,
}: SolutionCardProps) {
  const grade = search?.status === 'done' ? search.grade : undefined;
  const progress = search?.status === 'running' ? search.progress : undefined;
  const look = search && lookOf(search);
  const card = useRef<HTMLDivElement>(null);
  // In one column the story follows inside the card, and needs the whole window.
  const block = useIsNarrow() && grade?.verdict === 'broken' ? 'start' : 'nearest';
  useEffect(() => {
    if (isOpen) card.current?.scrollIntoView({ block });
  }, [isOpen, look, block]);
  return (
    <div ref={card} className={cards['card']} data-look={look}>
      <button type="button" className={cards['head']} aria-expanded={isOpen} onClick={onPress}>
        <span className={cards['title']}>
          <Phrase prose={title} />
          {search && (
            <>
              <small aria-hidden>{searchWords(search)}</small>
              <span className="visually-hidden">
                , {search.status === 'running' ? 'searching' : `tried, ${searchPhrase(search)}`}
              </span>
            </>
          )}
        </span>
        {look === 'right' && <Check size={22} strokeWidth={2.6} />}
        {look === 'doubtful' && <CircleHelp size={22} />}
        {look === 'broken' && <OctagonAlert size={22} />}
      </button>
      {progress && (
        <progress aria-label="Orders tried" value={progress.ways} max={progress.waysTotal} />
      )}
      {isOpen && search?.status === 'failed' && <p className={cards['details']}>{search.reason}</p>}
      {isOpen && grade && (
        <div className={cards['details']}>
          {why !== undefined && (
            <p lang={lesson.language}>
              <Phrase prose={why} />
            </p>
          )}
          <Evidence lesson={lesson} grade={grade} />
          {nextLimitOf(search) !== undefined && (
            <TouchButton onClick={onContinue}>Continue</TouchButton>
          )}
          {!('reason' in grade) && <Share key={solution} lesson={lesson} solution={solution} />}
        </div>
      )}
    </div>
  );
}

function Evidence({ lesson, grade }: { readonly lesson: LessonWithTask; readonly grade: Grade }) {
  const isNarrow = useIsNarrow();

  if ('reason' in grade) return <p>{grade.reason}</p>;
  if (grade.verdict === 'holds') return <Remarks grade={grade} />;
  const rule = failedRuleOf(lesson.task, grade);
  return (
    <>
      {isNarrow && grade.verdict === 'broken' && (
        <StoryStage lines={grade.schedule} level={grade.level} />
      )}
      {rule && (
        <p>
          {grade.verdict === 'broken'
            ? `It breaks this rule${grade.variant === undefined ? '' : ' of the variant'}.`
            : 'Nothing goes wrong, because nothing happens.'}{' '}
          <Phrase prose={ruleWords(rule)} />
        </p>
      )}
      {rule && grade.verdict === 'broken' && (
        <p>
          <RuleResult rule={rule} lines={grade.schedule} level={grade.level} />
        </p>
      )}
    </>
  );
}

function Share({ lesson: { id, task }, solution }: SolutionProps) {
  const [note, setNote] = useState<string>();
  const { href } = new URL(addressOf({ id, solution }, { step: task.step }), location.href);
  const share = async () => {
    history.replaceState(null, '', href);
    const text = await writeClipboard(href).then(
      () => 'The link is copied.',
      () => 'Copy this link.',
    );
    setNote(text);
    announce(text);
  };
  return (
    <div className={styles['share']}>
      <TouchButton variant="plain" onClick={() => share()}>
        <Link size={16} />
        Share
      </TouchButton>
      {note}
      {note !== undefined && (
        <input
          readOnly
          aria-label="Link to this solution"
          value={href}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
    </div>
  );
}
