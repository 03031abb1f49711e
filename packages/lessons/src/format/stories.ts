/**
 * Joins the `schedule` blocks of a lesson's steps into whole stories.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type {
  Again,
  Lesson,
  PictureBlock,
  StatedClaim,
  Step,
  StoryLine,
  TimingBlock,
  VersionsBlock,
} from './lesson.ts';

/** `step` counts the lesson's steps from 1. */
export interface Story {
  readonly level: ConsistencyLevel;
  readonly lines: (StoryLine & { readonly step: number })[];
  readonly claims: StatedClaim[];
  /** `lineCount` is the number of the story's lines before the block. */
  readonly again: (Again & { readonly step: number; readonly lineCount: number })[];
  /** `lineCount` is the number of the story's lines by the end of the block's step. */
  readonly versions: (VersionsBlock & {
    readonly answers: Step['answers'];
    readonly lineCount: number;
  })[];
  readonly timings: TimingBlock[];
  readonly pictures: PictureBlock[];
  readonly lineNumber: number;
}

export function storiesOf({ steps }: Pick<Lesson, 'steps'>): readonly Story[] {
  const stories: Story[] = [];
  for (const [
    index,
    { story: parts, again, versions, timing, picture, answers },
  ] of steps.entries()) {
    const step = index + 1;
    for (const block of [...parts, ...again].toSorted((a, b) => a.lineNumber - b.lineNumber)) {
      const { lineNumber } = block;
      if ('begins' in block) {
        stories.push({
          level: block.begins,
          lines: [],
          claims: [],
          again: [],
          versions: [],
          timings: [],
          pictures: [],
          lineNumber,
        });
      }
      const story = stories.at(-1);
      if ('levels' in block) story?.again.push({ ...block, step, lineCount: story.lines.length });
      else {
        story?.lines.push(...block.lines.map((line) => ({ ...line, step })));
        story?.claims.push(...block.claims);
      }
    }
    const story = stories.at(-1);
    if (timing) story?.timings.push(timing);
    if (picture) story?.pictures.push(picture);
    if (versions) story?.versions.push({ ...versions, answers, lineCount: story.lines.length });
  }
  return stories;
}
