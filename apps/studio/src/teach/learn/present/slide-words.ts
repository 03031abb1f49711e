/** The headline and the text above a story's stage, and the room that the text needs. Pure. */
import { type Lesson, plainText, type Prose, type Step } from '@stormglass/lessons';
import { questionOf } from '../prose/question-of.ts';
import type { Excerpt } from './presentation.ts';

/** The characters that fit on the headline's one line, in large and in small type. */
const HEADLINE_LENGTH_MAX = { large: 54, small: 72 };

interface SlideWords {
  readonly headline: Prose | string;
  readonly prose: Prose;
}

export const isLongHeadline = (headline: Prose | string): boolean =>
  (typeof headline === 'string' ? headline : plainText(headline)).length >
  HEADLINE_LENGTH_MAX.large;

/** The prose without its last sentence, if that is the question and begins in plain text. */
function withoutQuestion(prose: Prose, question: string): Prose {
  const last = prose.at(-1);
  if (last?.kind !== 'paragraph') return prose;
  for (const [at, part] of last.children.entries()) {
    const rest = plainText([{ kind: 'paragraph', children: last.children.slice(at + 1) }]);
    const start = question.slice(0, question.length - rest.length).trimEnd();
    if (part.kind !== 'text' || !question.endsWith(rest) || !part.text.trimEnd().endsWith(start))
      continue;
    const text = part.text.trimEnd().slice(0, -start.length);
    return [
      ...prose.slice(0, -1),
      { ...last, children: [...last.children.slice(0, at), { ...part, text }] },
    ];
  }
  return prose;
}

/**
 * A vote's headline is its question. A told question keeps its title and its premise.
 * @param isOver the step's events have been played, so a told question gets its answer
 */
export function slideWordsOf(step: Step, isTold: boolean, isOver: boolean): SlideWords {
  const { title, prose, answers } = step;
  if (answers === undefined) return { headline: title, prose };
  if (isTold) {
    const right = answers.find(({ isRight }) => isRight);
    if (right === undefined || !isOver) return { headline: title, prose };
    const text = plainText(right.text).replace(/(?<![.?!])$/u, '.');
    const answer = { kind: 'bold', children: [{ kind: 'text', text }] } as const;
    return {
      headline: title,
      prose: [...prose, { kind: 'paragraph', children: [answer] }, ...right.why],
    };
  }
  const question = questionOf(step);
  return question.length > HEADLINE_LENGTH_MAX.small
    ? { headline: title, prose }
    : { headline: question, prose: withoutQuestion(prose, question) };
}

/** The longest text above a stage. Every slide leaves room for it, so that the stage does not move. */
export function longestTextOf({ steps, task }: Lesson, excerpt: Excerpt | undefined): string {
  const isTold = excerpt?.isTold === true;
  const texts = steps
    .filter((_, at) => at + 1 !== task?.step && (excerpt?.steps.includes(at + 1) ?? true))
    .flatMap((step) => [
      plainText(slideWordsOf(step, isTold, true).prose),
      ...(step.answers ?? []).map(({ why }) => `Why answer 1 is right ${plainText(why)}`),
    ]);
  return texts.reduce(
    (longest, text) => (text.length > longest.length ? text : longest),
    plainText(excerpt?.intro?.prose ?? []),
  );
}
