/** A lesson's hand-out: one A4 page with the story to fill in, the question and the seven levels. */
import { type Lesson, type PlayedStory, storiesOf, writesOf } from '@stormglass/lessons';
import { useMemo } from 'react';
import { QrCode } from '../../../base/class/invite/QrCode.tsx';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { Mark } from '../../../base/ui/Mark.tsx';
import { levels, levelWords } from '../../../base/text/levels.ts';
import { StormGlass } from '../../../base/ui/StormGlass.tsx';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { usePageTitle } from '../../../base/ui/use-page-title.ts';
import { Phrase, Prose } from '../prose/Prose.tsx';
import { type Cell, MASKED_VALUE } from '../stage/rows.ts';
import { scriptOf } from '../stage/script.ts';
import { useScene } from '../stage/use-scene.ts';
import { versionsViewOf } from '../stage/versions-view.ts';
import { Versions } from '../stage/Versions.tsx';
import { useLessonUrl } from './use-lesson-url.ts';
import styles from './Paper.module.css';

interface PaperProps {
  readonly lesson: Lesson;
  readonly onLeave: () => void;
}

export function Paper({ lesson, onLeave }: PaperProps) {
  usePageTitle(`${lesson.title}, hand-out`);
  const url = useLessonUrl(lesson.id);
  const index = lesson.steps.findIndex(({ answers }) => answers !== undefined);
  const question = lesson.steps[index];
  return (
    <div className={styles['desk']}>
      <nav aria-label="Hand-out">
        <TouchButton onClick={onLeave}>Back to the lesson</TouchButton>
        <TouchButton variant="primary" onClick={() => print()}>
          Print
        </TouchButton>
      </nav>
      <main className={styles['sheet']} data-theme="light" lang={lesson.language}>
        <header>
          <StormGlass size={34} />
          <div>
            <p>Lesson {lesson.number}</p>
            <h1>{lesson.title}</h1>
          </div>
          <span>Name</span>
        </header>
        <p>
          <Phrase prose={lesson.goal} />
        </p>
        <Story lesson={lesson} step={question === undefined ? lesson.steps.length : index + 1} />
        {question && (
          <section>
            <h2>
              <Phrase prose={question.title} />
            </h2>
            <Prose prose={question.prose} />
            <ul className={styles['answers']}>
              {question.answers?.map(({ text }, at) => (
                <li key={at}>
                  <span>
                    <Phrase prose={text} />
                  </span>
                </li>
              ))}
            </ul>
          </section>
        )}
        {(lesson.task !== undefined || lesson.where.length > 0) && (
          <section>
            <h2>At which levels does it go wrong? Write yes or no.</h2>
            <ul className={styles['levels']}>
              {levels.map(({ words }) => (
                <li key={words}>
                  <b>{words}</b>
                </li>
              ))}
            </ul>
          </section>
        )}
        <section>
          <h2>Say it in your own words: why?</h2>
          <hr />
          <hr />
        </section>
        <footer>
          <section>
            <h2>Remember</h2>
            <ul>
              {lesson.remember.map((line, place) => (
                <li key={place}>
                  <Phrase prose={line} />
                </li>
              ))}
            </ul>
          </section>
          {url !== undefined && (
            <div>
              <QrCode text={url} label="QR code of this lesson" />
            </div>
          )}
        </footer>
      </main>
    </div>
  );
}

function Story({ lesson, step }: { readonly lesson: Lesson; readonly step: number }) {
  const script = useMemo(() => {
    // A question beside a picture may have no story. The hand-out then has the lesson's first.
    const { lines } = scriptOf(lesson, step, true);
    const storyStep = lines.length > 0 ? step : (storiesOf(lesson)[0]?.lines.at(-1)?.step ?? step);
    return { ...scriptOf(lesson, storyStep, true), picture: undefined };
  }, [lesson, step]);
  const { scene, failure } = useScene(script);
  const versions = scene && versionsViewOf(scene, 0);
  return (
    <section>
      <h2>The story, at the level {levelWords(script.level)}: what does each reader get?</h2>
      {failure}
      <ol className={styles['story']} aria-label="The story">
        {scene?.rows.map(({ head }) => (
          <Line key={head.id} cell={head} />
        ))}
      </ol>
      {versions?.kind === 'shares' && (
        <div className={styles['versions']}>
          <Versions view={versions} />
        </div>
      )}
      {scene?.stories[0] && <Pairs lesson={lesson} story={scene.stories[0]} />}
    </section>
  );
}

/** The vectors of this story that the lesson's questions compare. */
function Pairs({ lesson, story }: { readonly lesson: Lesson; readonly story: PlayedStory }) {
  const pairs = lesson.steps.flatMap(({ versions, answers }, index) => {
    const { lines, endIndex } = scriptOf(lesson, index + 1, false);
    const isAsked = answers !== undefined && lines.join() === story.lines.join();
    if (versions?.comparison === undefined || !isAsked) return [];
    const writes = writesOf(story, versions.key, endIndex);
    const groups = versions.comparison.values.map((value) => {
      const { vector = {}, event } = writes.find((write) => write.value === value) ?? {};
      const writer = event?.kind === 'stage' ? undefined : event?.machine;
      return { rows: [{ label: value, version: vector, writer }] };
    });
    return [groups];
  });
  if (pairs.length === 0) return null;
  return (
    <div className={styles['versions']}>
      <h2>Is the upper one before the lower one, after it, or concurrent?</h2>
      <ol className={styles['pairs']} aria-label="Pairs of vectors">
        {pairs.map((groups, at) => (
          <li key={at}>
            <VersionTable title={`Pair ${at + 1}`} groups={groups} />
            <i role="img" aria-label="to fill in" />
          </li>
        ))}
      </ol>
    </div>
  );
}

function Line({ cell: { event, text, key, value, mark, machine } }: { readonly cell: Cell }) {
  const isAsked = value === MASKED_VALUE || event?.kind === 'read' || event?.kind === 'conflict';
  return (
    <li>
      <span>{(mark === 'write' || mark === 'merge') && <Mark kind={mark} />}</span>
      <span>
        {key !== undefined && text.endsWith(` ${key}`) ? (
          <>
            {text.slice(0, -key.length)}
            <code>{key}</code>
          </>
        ) : (
          text
        )}
        {!isAsked && value !== '' && (
          <>
            : <code>{value}</code>
          </>
        )}
      </span>{' '}
      <small>{machine !== undefined && `worker ${machine}`}</small>
      {isAsked && <i role="img" aria-label="to fill in" />}
    </li>
  );
}
