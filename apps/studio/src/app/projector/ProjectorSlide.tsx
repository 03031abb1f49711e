/** A screen of the studio as a slide: one headline, a few words and a picture, with no controls. */
import type { ReactNode } from 'react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { isLongHeadline } from '../../teach/learn/present/slide-words.ts';
import frame from '../../teach/learn/present/Presenter.module.css';
import styles from './Projector.module.css';

interface ProjectorSlideProps {
  /** A figure that begins the headline, in colour. */
  readonly figure?: string | undefined;
  readonly headline: string;
  /** Says whether the picture is real or simulated. */
  readonly origin: string;
  readonly text: ReactNode;
  readonly isBusy: boolean;
  readonly children: ReactNode;
}

export function ProjectorSlide(props: ProjectorSlideProps) {
  const { figure, headline, origin, text, isBusy, children } = props;
  useCommandKeys({ leave: () => changeQuery({ present: undefined }) });
  return (
    <div className={`${frame['presenter']} ${styles['screen']}`}>
      <main aria-busy={isBusy}>
        <div className={frame['slide']} data-story>
          <div className={frame['head']}>
            <h1 data-long={isLongHeadline(headline) || undefined}>
              {figure !== undefined && <span className={styles['figure']}>{figure} </span>}
              {headline}
            </h1>
            <small>{origin}</small>
          </div>
          <div className={frame['words']}>
            <div className={styles['text']} data-testid="slide-text">
              {text}
            </div>
          </div>
          <div className={frame['picture']}>{children}</div>
        </div>
      </main>
    </div>
  );
}
