/**
 * Checks that the story has what a step's `picture` block draws.
 */
import type { PictureBlock } from '../format/lesson.ts';
import { CALL_SHAPE, callOf } from '../story/call.ts';
import type { PlayedStory } from '../story/played-story.ts';
import type { Findings } from './findings.ts';

export function checkPicture(picture: PictureBlock, played: PlayedStory, findings: Findings): void {
  const report = (detail: string) => findings.add(picture.lineNumber, detail);
  if (picture.name === 'architecture') {
    const count = callOf(played)?.messages.length;
    if (count === undefined) report(`This picture needs ${CALL_SHAPE}.`);
    else if ((picture.messageCount ?? 0) > count)
      report(`The call has ${count} messages. Write a number up to ${count}, or none.`);
  } else if (picture.name === 'replicas') {
    const keys = played.events.flatMap(({ replicas }) => replicas.map(({ key }) => key));
    if (!keys.some((key) => key === (picture.key ?? key)))
      report(`The story has no such replicas. Add "replicate ${picture.key ?? 'KEY'}" to it.`);
  }
}
