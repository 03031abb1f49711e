/** Says how a rule's claim came out in the story that breaks it. */
import type { Rule } from '@stormglass/lessons';
import { Phrase } from '../prose/Prose.tsx';
import { type StoryProps, useWholeScript } from '../stage/Story.tsx';
import { useScene } from '../stage/use-scene.ts';
import { resultWords } from './task-words.ts';

export function RuleResult(props: StoryProps & { readonly rule: Rule }) {
  const script = useWholeScript(props);
  const { scene } = useScene(script);
  const story = scene?.script === script ? scene.stories[0] : undefined;
  return story && <Phrase prose={resultWords(props.rule.claim, story.facts)} />;
}
