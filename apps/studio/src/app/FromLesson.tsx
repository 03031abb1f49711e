/** For the copy of a lesson's program, which arrives with `?lesson=`: what to do with it, and the way back. */
import { useEffect } from 'react';
import { lessonAddress } from '../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../base/address/use-address-query.ts';
import { lessonOf, setLessonOf } from '../base/document/lesson-origin.ts';
import { BackLink } from '../base/page/TopBar.tsx';
import { Button } from '../base/ui/Button.tsx';
import { Notice } from '../base/ui/Notice.tsx';
import styles from './workspace/Workspace.module.css';

export function BackToLesson({ dag }: { readonly dag: string }) {
  const { lesson, step } = useAddressQuery();
  const arrivedFrom = lesson && lessonAddress(lesson, step);
  useEffect(() => {
    if (arrivedFrom !== undefined) setLessonOf(dag, arrivedFrom);
  }, [dag, arrivedFrom]);
  const href = arrivedFrom ?? lessonOf(dag);
  return href && <BackLink href={href} to="the lesson" />;
}

export function LessonNotice() {
  if (useAddressQuery()['lesson'] === undefined) return null;
  const dismiss = () => changeQuery({ lesson: undefined, step: undefined });
  return (
    <div className={styles['notices']}>
      <Notice
        tone="info"
        actions={
          <Button size="small" variant="plain" onPress={dismiss}>
            Dismiss
          </Button>
        }
      >
        These are the lesson’s functions and data, on the cluster. <b>Run</b> shows every read, but
        one run alone rarely goes wrong. <b>Open in the Lab</b>, in Run’s menu, plays it against
        other runs.
      </Notice>
    </div>
  );
}
