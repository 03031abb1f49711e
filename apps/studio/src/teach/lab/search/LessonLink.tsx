/** Leads from a find to the lesson that tells of it. The static Lab has no lessons. */
import { conclusionOf, type SearchResult, type Verdict } from '@stormglass/contract/lab';
import type { ConsistencyLevel } from '@stormglass/core';
import { use } from 'react';
import { lessonAddress } from '../../../base/address/addresses.ts';
import { BackendContext } from '../../../base/backend/backend.ts';
import { StudioLink } from '../../../base/page/TopBar.tsx';
import { lessonOnAnomaly, lessonOnRemedy, lessonTitles } from '../races/related-lesson.ts';

interface LessonLinkProps {
  readonly verdict: Verdict;
  readonly resultAt: (level: ConsistencyLevel) => SearchResult | undefined;
}

export function LessonLink({ verdict, resultAt }: LessonLinkProps) {
  const onAnomaly = lessonOnAnomaly(verdict);
  const id =
    onAnomaly ??
    lessonOnRemedy((level) => {
      const result = resultAt(level);
      return result && conclusionOf(result);
    });
  if (use(BackendContext) === undefined || id === undefined) return null;
  return (
    <p>
      A lesson on {onAnomaly === undefined ? 'the level that prevents it' : 'this anomaly'}:{' '}
      <StudioLink href={lessonAddress(id)}>{lessonTitles[id]}</StudioLink>
    </p>
  );
}
