/**
 * Reads a step's answers, `- [x]` and `- [ ]`, each with its reason, and leaves the rest as prose.
 */
import type { Answer, Prose, Step } from '../format/lesson.ts';
import { paragraphOf } from '../format/prose.ts';
import type { Line, Report } from '../format/text.ts';
import type { MarkdownNode } from './markdown.ts';
import { type Section, widthOf } from './outline.ts';
import { isComment, isList, readInlines, readProse } from './read-prose.ts';
import { ANSWER } from './typing-habits.ts';

const isAnswer = ({ lines }: MarkdownNode): boolean => ANSWER.test(lines[0]?.text ?? '');
const firstLinesOf = ({ children }: MarkdownNode): readonly Line[] => children[0]?.lines ?? [];

/** Whether the first line ends only because the next word did not fit. */
function isWrapped([first, second]: readonly Line[], width: number): boolean {
  const word = /(?:`[^`]*`|\[[^\]]*\]|\S)+/u.exec(second?.text ?? '')?.[0];
  if (first === undefined || word === undefined || /(?: {2}|\\)$/u.test(first.text)) return false;
  return `${first.text} ${word}`.length > width;
}

/** The answer is the item's first line, or its first paragraph if that wraps and a reason follows. */
function readAnswer(item: MarkdownNode, width: number): Answer {
  const [first, ...others] = item.children;
  const { content = '', children } = first?.children[0]?.token ?? {};
  // A line end inside a comment does not end the answer.
  const lines = (children ?? [])
    .filter(isComment)
    .reduce((text, comment) => text.replace(comment.content, ''), content)
    .slice('[x] '.length)
    .split('\n');
  const isWhole = others.length > 0 && isWrapped(firstLinesOf(item), width);
  const count = isWhole ? lines.length : 1;
  const read = (part: readonly string[]): Prose =>
    paragraphOf(readInlines(item.parseInline(part.join('\n').replace(/(?<!\\)\\$/u, ''))));
  return {
    text: read(lines.slice(0, count)),
    isRight: item.lines[0]?.text.startsWith('- [x]') === true,
    why: [...read(lines.slice(count)), ...readProse(others)],
  };
}

/** A formatter that rewraps prose joins an answer and its reason, and the vote would show both. */
function reportJoined(items: readonly MarkdownNode[], fileWidth: number, report: Report): void {
  const single = items.filter(({ children }) => children.length === 1);
  const width = widthOf(single.flatMap(firstLinesOf));
  const areAllFull = single.every((item) => isWrapped(firstLinesOf(item), fileWidth));
  for (const item of single) {
    const lines = firstLinesOf(item);
    const continues = isWrapped(lines, width) && /^\s*\p{Ll}/u.test(lines[1]?.text ?? '');
    if (!areAllFull && !continues) continue;
    const detail = 'It is not clear where this answer ends. Put an empty line before its reason.';
    report(item.lineNumber, detail, 'flaw');
  }
}

export function readQuestion(
  { nodes, width }: Pick<Section, 'nodes' | 'width'>,
  report: Report,
): Pick<Step, 'prose' | 'answers'> {
  const items = nodes.filter(isList).flatMap(({ children }) => children.filter(isAnswer));
  const prose = readProse(
    nodes.flatMap((node) => {
      if (!isList(node)) return node;
      const children = node.children.filter((item) => !isAnswer(item));
      return children.length === 0 ? [] : { ...node, children };
    }),
  );
  const answers = items.map((item) => ({ item, answer: readAnswer(item, width) }));
  const [first] = answers;
  if (first === undefined) return { prose };
  const right = answers.filter(({ answer }) => answer.isRight);
  if (right.length !== 1) {
    const detail = `The question has ${right.length} right answers. Mark exactly one with [x].`;
    report((right[1] ?? first).item.lineNumber, detail);
  }
  if (answers.length === 1)
    report(first.item.lineNumber, 'The question has one answer. Add "- [ ] …".');
  for (const { item, answer } of answers) {
    if (answer.text.length === 0)
      report(item.lineNumber, 'This answer is empty. Write it after "]".');
    else if (answer.why.length === 0) {
      const remedy = 'Add an indented line below it, after an empty one.';
      report(item.lineNumber, `This answer has no reason. ${remedy}`);
    }
  }
  reportJoined(items, width, report);
  return { prose, answers: answers.map(({ answer }) => answer) };
}
