/** The page around the list and the player: the top bar and the notice below it. */
import type { Lesson } from '@stormglass/lessons';
import { Download, Presentation, Printer, X } from 'lucide-react';
import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import { useStore } from 'zustand';
import { withBase } from '../../base/address/base-path.ts';
import { sectionsFor } from '../../base/bar/sections.ts';
import { goAside } from '../../base/class/aside.ts';
import { isInClass, isSeekingClass, mayPresent, useClass } from '../../base/class/class-store.ts';
import { Pill } from '../../base/class/Pill.tsx';
import { Bar, type BarLinkProps } from '../../base/bar/Bar.tsx';
import { ThemeSwitch } from '../../base/bar/ThemeSwitch.tsx';
import { buttonLook, TouchButton } from '../../base/ui/TouchButton.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { isPacked } from './page-parts.ts';
import { saveLesson } from './save-lesson.ts';
import { noticeStore, showNotice } from './state/notice.ts';
import { goTo, type Place } from './state/place-store.ts';
import { addressOf, navigate, type Route } from './state/route.ts';
import styles from './Frame.module.css';

interface RouteLinkProps extends ComponentProps<'a'> {
  readonly to: Route;
  readonly place?: Place;
}

/** A link within this page. Following it needs no network. */
export function RouteLink({ to, place, ...rest }: RouteLinkProps) {
  const follow = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    goAside();
    navigate(to, place);
  };
  return <a {...rest} href={addressOf(to, place ?? { step: 1 })} onClick={follow} />;
}

interface FrameProps {
  readonly lesson?: Lesson;
  readonly step?: number;
  /** For a page without a lesson. */
  readonly title?: string;
  /** The buttons of the step. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

function catchUp(): void {
  goAside();
  goTo({ step: 1 });
}

export function Frame({ lesson, step = 1, title, actions, children }: FrameProps) {
  usePageTitle(lesson?.title ?? title ?? 'Lessons');
  const notice = useStore(noticeStore).text;
  const isSignedOut = useClass((state) => state.me === undefined && !isSeekingClass(state));
  return (
    <div className={styles['frame']}>
      <Bar
        sections={sectionsFor(isPacked ? 'saved lesson' : isSignedOut ? 'signed-out' : 'signed-in')}
        current="Lessons"
        Link={LearnLink}
        tools={
          <>
            <ThemeSwitch />
            <Pill {...(lesson && { onSave: () => void saveLesson(lesson), onCatchUp: catchUp })} />
          </>
        }
        title={
          lesson === undefined ? (
            title
          ) : (
            <span lang={lesson.language} className={styles['title']}>
              <span>{lesson.number} </span>
              {lesson.title}
            </span>
          )
        }
        actions={
          <span className={styles['tools']}>
            {actions}
            {lesson && <LessonTools lesson={lesson} />}
          </span>
        }
      >
        {lesson && <StepMarks step={step} count={lesson.steps.length} />}
      </Bar>
      {notice !== undefined && (
        <div className={styles['notice']}>
          <p>{notice}</p>
          <TouchButton variant="plain" aria-label="Close the notice" onClick={() => showNotice()}>
            <X size={16} />
          </TouchButton>
        </div>
      )}
      {children}
    </div>
  );
}

/** Every section but the lessons is another page. */
function LearnLink({ href, ...rest }: BarLinkProps) {
  return href === '/learn' ? (
    <RouteLink to={{}} {...rest} />
  ) : (
    <a href={withBase(href)} {...rest} onClick={goAside} />
  );
}

export function StepMarks({ step, count }: { readonly step: number; readonly count: number }) {
  const name = step > count ? 'All steps done' : `Step ${step} of ${count}`;
  return (
    <span role="img" aria-label={name} className={styles['steps']}>
      {Array.from({ length: count }, (_, index) => (
        <i key={index} data-reached={index < step} data-current={index + 1 === step} />
      ))}
    </span>
  );
}

/** Presenting shows the answers, so a class offers it only to its presenters. */
export const useMayPresent = (): boolean =>
  useClass((state) => !isInClass(state) || mayPresent(state));

/** In the top bar of a wide window, and at the beginning and end of a lesson in a narrow one. */
export function LessonTools({ lesson }: { readonly lesson: Lesson }) {
  const { id } = lesson;
  const isPresenter = useMayPresent();
  return (
    <>
      {isPresenter && (
        <TouchButton
          variant="plain"
          title="Present (Shift+P)"
          onClick={() => navigate({ id, view: 'present' })}
        >
          <Presentation size={16} />
          <span>Present</span>
        </TouchButton>
      )}
      <RouteLink to={{ id, view: 'paper' }} {...buttonLook('plain')} title="Hand-out">
        <Printer size={16} />
        <span>Hand-out</span>
      </RouteLink>
      {!isPacked && (
        <TouchButton variant="plain" title="Save as a file" onClick={() => saveLesson(lesson)}>
          <Download size={16} />
          <span>Save as a file</span>
        </TouchButton>
      )}
    </>
  );
}
