/** The end of a lesson: what to remember, the levels at which it happens, and the way to the cluster. */
import type { Anomaly, Lesson } from '@stormglass/lessons';
import { Check, OctagonAlert, Play, RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { withBase } from '../../../base/address/base-path.ts';
import { call } from '../../../base/class/api.ts';
import { goAside } from '../../../base/class/aside.ts';
import { useClass } from '../../../base/class/class-store.ts';
import { levels } from '../../../base/text/levels.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { Phrase, Prose } from '../prose/Prose.tsx';
import { showNotice } from '../state/notice.ts';
import { goTo } from '../state/place-store.ts';
import { forgetProgress } from '../state/progress.ts';
import { clusterAdvice } from './cluster-advice.ts';
import proseStyles from '../prose/Prose.module.css';
import styles from '../Player.module.css';

interface LessonProps {
  readonly lesson: Lesson;
}

export function Remember({ lesson }: LessonProps) {
  return (
    <section className={styles['panel']}>
      <h2>Remember</h2>
      <ul className={styles['remember']} lang={lesson.language}>
        {lesson.remember.map((line, index) => (
          <li key={index}>
            <Phrase prose={line} />
          </li>
        ))}
      </ul>
    </section>
  );
}

export function Conclusion({ lesson }: LessonProps) {
  const startAgain = () => {
    goAside();
    forgetProgress(lesson);
    goTo({ step: 1 });
  };
  return (
    <>
      {lesson.task && (
        <section className={styles['panel']}>
          <h2>Changes that hold</h2>
          {lesson.task.tries
            .filter(({ isRight }) => isRight)
            .map(({ title, why, lineNumber }) => (
              <div key={lineNumber} lang={lesson.language}>
                <p>
                  <Phrase prose={title} />
                </p>
                <p className={styles['small']}>
                  <Phrase prose={why} />
                </p>
              </div>
            ))}
        </section>
      )}
      {lesson.where.length > 0 && (
        <section className={styles['panel']}>
          <h2>Where it happens</h2>
          {lesson.where.map((anomaly) => (
            <Verdicts key={anomaly.lineNumber} anomaly={anomaly} />
          ))}
        </section>
      )}
      <OnTheCluster lesson={lesson} />
      <div>
        <TouchButton variant="plain" onClick={startAgain}>
          <RotateCcw size={16} />
          Forget my answers and start again
        </TouchButton>
      </div>
    </>
  );
}

const verdictWords = {
  yes: 'yes',
  no: 'no',
  'both kept': 'no, both kept',
  'starts again': 'no, restarts',
  refused: 'no, refused',
};

function Verdicts({ anomaly: { before, verdicts, after } }: { readonly anomaly: Anomaly }) {
  return (
    <>
      <Prose prose={before} />
      <dl className={styles['levels']}>
        {levels.map(({ level, words }) => {
          const verdict = verdicts[level];
          return (
            verdict && (
              <div key={level} data-happens={verdict === 'yes'}>
                <dt>{words}</dt>
                <dd>
                  {verdict === 'yes' ? <OctagonAlert size={15} /> : <Check size={15} />}
                  {verdictWords[verdict]}
                </dd>
              </div>
            )
          );
        })}
      </dl>
      <Prose prose={after} />
    </>
  );
}

function OnTheCluster({
  lesson: { id, steps, dag, functions, functionsProse, language },
}: LessonProps) {
  const me = useClass((state) => state.me);
  const [isCopying, setCopying] = useState(false);
  if (dag === undefined || me === undefined) return null;
  const mayRun = me.role !== 'follow';
  const isDisabled = !mayRun || isCopying;
  const copy = async () => {
    goAside();
    setCopying(true);
    const response = await call<{ dag: string }>('POST', `/spaces/${me.space}/copies`, {
      from: { lesson: id },
    });
    setCopying(false);
    if (response.ok)
      location.assign(
        withBase(
          `/d/${encodeURIComponent(response.value.dag)}?lesson=${id}&step=${steps.length + 1}`,
        ),
      );
    else showNotice(response.problem.detail);
  };
  return (
    <section className={styles['panel']}>
      <h2>The same with real functions</h2>
      <p className={styles['small']}>
        {mayRun
          ? `Copies the DAG "${dag.name}" with its data to your space, and opens it. These functions are installed:`
          : 'Running functions needs Edit. Ask your teacher for it.'}
      </p>
      {mayRun && (
        <>
          <div className={`${styles['stack']} ${styles['small']}`} lang={language}>
            <Prose prose={functionsProse} />
          </div>
          <div className={`${styles['stack']} ${styles['small']}`}>
            <p>What to do there:</p>
            <ol className={proseStyles['list']}>
              {clusterAdvice({ dag, functions }).map((sentence) => (
                <li key={sentence}>
                  <Phrase prose={sentence} />
                </li>
              ))}
            </ol>
          </div>
        </>
      )}
      <div>
        <TouchButton aria-disabled={isDisabled} onClick={() => isDisabled || copy()}>
          <Play size={16} />
          Try it on the cluster
        </TouchButton>
      </div>
    </section>
  );
}
