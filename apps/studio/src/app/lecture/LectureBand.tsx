/** A lecture's footer below the Lab or Live. Its keys win over those of the screen. */
import type { Lecture } from '@stormglass/lessons';
import { useEffect } from 'react';
import { lead } from '../../base/class/class-actions.ts';
import { startClassLink } from '../../base/class/class-link.ts';
import { isInClass, mayPresent, useClass } from '../../base/class/class-store.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { forgetClock } from '../../teach/learn/lecture/clock.ts';
import { leaveFor } from '../../teach/learn/lecture/to-studio.ts';
import { useLectureAround } from '../../teach/learn/lecture/use-lecture-around.tsx';
import { useLecture } from '../../teach/learn/lecture/use-lecture.ts';
import { DueButtons } from '../../teach/learn/present/Footer.tsx';
import { BACK_KEYS, NEXT_KEYS, useKeys } from '../../teach/learn/present/use-keys.ts';
import { withBase } from '../../base/address/base-path.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useLabDue, useLiveDue } from './use-due.ts';
import styles from './LectureBand.module.css';

const KEYS = [...NEXT_KEYS, ...BACK_KEYS, 'n', 'u', 'v', 'Escape'];

interface LectureBandProps {
  readonly id: string;
  readonly item: number;
  /** Absent in the Lab. */
  readonly dag: string | undefined;
}

export function LectureBand({ id, ...props }: LectureBandProps) {
  const { lecture, failure } = useLecture(id);
  // A slide has no top bar, whose pill would connect to the class.
  useEffect(startClassLink, []);
  if (lecture !== undefined) return <Band lecture={lecture} {...props} />;
  return (
    <footer className={styles['band']} aria-busy={failure === undefined}>
      {failure}
    </footer>
  );
}

function Band({
  lecture,
  item,
  dag,
}: Omit<LectureBandProps, 'id'> & { readonly lecture: Lecture }) {
  const { id } = lecture;
  const isSlide = useAddressQuery()['present'] === '1';
  const hasClass = useClass(isInClass);
  const mayLead = useClass(mayPresent) && hasClass;
  const around = useLectureAround(lecture, item, { hasServer: true, hasClass }, (to, direction) =>
    leaveFor(`/learn/${id}?item=${to}${direction < 0 ? '&step=999' : ''}`),
  );
  const [ofLab, ofLive] = [useLabDue(dag === undefined), useLiveDue(dag)];
  const due = dag === undefined ? ofLab : ofLive;
  useEffect(() => {
    if (mayLead) lead({ lecture: { id, item } });
  }, [mayLead, id, item]);
  const press = (key: string, isHeld = false) => {
    if (isHeld) return;
    if (key === 'Escape') {
      forgetClock(id);
      location.assign(withBase('/learn'));
    } else if (key === 'v') changeQuery({ present: isSlide ? undefined : 1 });
    else if (BACK_KEYS.includes(key) && due?.stepBack) due.stepBack();
    else if (BACK_KEYS.includes(key)) around.go(-1);
    else if (!NEXT_KEYS.includes(key)) around.press(key);
    else if (due?.label === undefined) around.go(1);
    else due.take?.();
  };
  useKeys(around.notes, press, KEYS);
  return (
    <footer
      className={styles['band']}
      aria-label={lecture.title}
      aria-busy={due?.label !== undefined && due.take === undefined}
    >
      {due?.problem === undefined ? around.rail : <Notice tone="danger">{due.problem}</Notice>}
      <small>{dag === undefined ? 'Simulation' : 'Real runs'}</small>
      <DueButtons buttons={[['ArrowRight', due?.label ?? 'Continue']]} onPress={press} />
      {around.notesWith(due?.label ?? '')}
    </footer>
  );
}
