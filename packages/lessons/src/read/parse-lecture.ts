/**
 * Parses a lecture file (docs/teaching/lectures.md). `missingIn` holds it against the lessons.
 */
import type { Lecture, LectureItem, TextSlide } from '../format/lecture.ts';
import { type Inline, type LessonProblem, needsStory, pictureNames } from '../format/lesson.ts';
import { textOf } from '../format/prose.ts';
import { type Line, quoted, type Report, singleSpaced } from '../format/text.ts';
import { descendantsOf, type MarkdownNode } from './markdown.ts';
import { type Block, blockOf, splitHead, widthOf } from './outline.ts';
import { inFileOrder, LESSON_LENGTH_MAX } from './parse-lesson.ts';
import { readLectureHead } from './read-head.ts';
import { isIntroducedLink, isStudioLink, readLectureLink } from './read-lecture-link.ts';
import { readPlainBlock } from './read-notation.ts';
import { readPicture } from './read-picture.ts';
import { inlinesIn, readProse, reportUnshown } from './read-prose.ts';
import { readQuestion } from './read-question.ts';

export type ParsedLecture =
  | { readonly ok: true; readonly lecture: Lecture }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** A question goes to the phones as plain text, within the limits of `POST /questions`. */
const ANSWERS_MAX = 7;
const MINUTES = /\s*\((\d{1,3}(?:[.,]\d)?) ?min(?:\.|s|utes?)?\)$/iu;

interface Heading {
  readonly title: string;
  readonly part: number;
  readonly nodes: MarkdownNode[];
  readonly lineNumber: number;
}

const isNote = ({ type }: MarkdownNode): boolean => type === 'blockquote';
const isLink = (inline: Inline) => inline.kind === 'link';

/** A divider directly below a paragraph makes a heading of it in Markdown. Here it still ends a slide. */
const isUnderlined = ({ type, token }: MarkdownNode): boolean =>
  type === 'heading' && token.markup === '-';

/** Without `intro=1`, text that is followed by a link is a slide. */
function asksForIntro(node: MarkdownNode): boolean {
  const [opening] = node.type === 'paragraph' ? inlinesIn(node) : [];
  return opening?.kind === 'link' && isIntroducedLink(opening.href);
}

/** The file's lines, and the width at which its paragraphs wrap. */
interface Source {
  readonly lines: readonly Line[];
  readonly width: number;
}

/** A block that has text and names none of the pictures is a listing. */
function isPicture({ kind, info, lines }: Block): boolean {
  const isNamed = pictureNames.some((name) => name === info.toLowerCase().split(/[ ,]/u)[0]);
  return kind === 'picture' && (isNamed || lines.every(({ text }) => text === ''));
}

function readSlide(nodes: readonly MarkdownNode[], source: Source, report: Report): TextSlide {
  const blocks = nodes
    .flatMap((node) => (node.type === 'fence' ? blockOf(node, source.lines) : []))
    .filter(isPicture);
  const others = nodes.filter((node) =>
    blocks.every((block) => block.lineNumber !== node.lineNumber),
  );
  const slide = readQuestion({ nodes: others, width: source.width }, report);
  const [block, second] = blocks;
  if (second !== undefined)
    report(second.lineNumber, 'A slide shows one picture. Put "---" before this one.');
  const picture = block && readPicture(block, report);
  if (block === undefined || picture === undefined) return slide;
  const story = readPlainBlock(block, report).map(({ line }) => line);
  if (needsStory(picture) && story.length === 0)
    report(
      block.lineNumber,
      'This picture draws a story. Write its lines into the block, or link to a step of a lesson.',
    );
  if (!needsStory(picture) && story.length > 0)
    report(block.lineNumber, 'This picture draws no story. Leave its block empty.');
  return { ...slide, picture, ...(story.length > 0 && { story }) };
}

function readSlides(nodes: readonly MarkdownNode[], source: Source, report: Report): TextSlide[] {
  const groups: MarkdownNode[][] = [[]];
  for (const node of nodes) {
    if (node.type !== 'hr')
      groups.at(-1)?.push(isUnderlined(node) ? { ...node, type: 'paragraph' } : node);
    if (node.type === 'hr' || isUnderlined(node)) groups.push([]);
  }
  return groups
    .filter(({ length }) => length > 0)
    .map((group) => {
      const slide = readSlide(group, source, report);
      if ((slide.answers?.length ?? 0) > ANSWERS_MAX)
        report(
          group[0]?.lineNumber ?? 1,
          `A question has at most ${ANSWERS_MAX} answers. Remove some.`,
        );
      return slide;
    });
}

function readItem(
  { title, part, nodes, lineNumber }: Heading,
  source: Source,
  report: Report,
): LectureItem {
  const shown = nodes.filter((node) => !isNote(node));
  const introduction = shown.slice(0, Math.max(0, shown.findIndex(asksForIntro)));
  const [first, second] = shown.slice(introduction.length);
  if (introduction.some(({ type }) => type !== 'paragraph'))
    report(lineNumber, 'Only paragraphs can introduce a link. Give the rest an item of its own.');
  const [opening, ...inlines] = first?.type === 'paragraph' ? inlinesIn(first) : [];
  const hrefs =
    opening && isLink(opening) && isStudioLink(opening.href)
      ? [opening, ...inlines.filter(isLink)].map(({ href }) => href)
      : [];
  if (first === undefined)
    report(lineNumber, `The item ${quoted(title)} is empty. Add a link or text.`);
  if (hrefs.length > 0 && second !== undefined)
    report(
      second.lineNumber,
      'An item has links or text. Begin a note with "> ", or begin another item.',
    );
  return {
    title: title.replace(MINUTES, ''),
    part,
    minutes: Number(MINUTES.exec(title)?.[1]?.replace(',', '.') ?? 0),
    links: hrefs
      .flatMap(
        (href) =>
          readLectureLink(href, (detail) => report(first?.lineNumber ?? lineNumber, detail)) ?? [],
      )
      .map((link) =>
        link.kind === 'lesson' && introduction.length > 0
          ? { ...link, intro: readProse(introduction) }
          : link,
      ),
    slides: hrefs.length > 0 ? [] : readSlides(shown, source, report),
    notes: nodes.filter(isNote).flatMap(({ children }) => readProse(children)),
    lineNumber,
  };
}

function readLecture(text: string, report: Report): Lecture | undefined {
  if (text.length > LESSON_LENGTH_MAX) {
    report(1, `A lecture has at most ${LESSON_LENGTH_MAX} characters. Split this one.`);
    return undefined;
  }
  const split = splitHead(text, 'lecture and title', report);
  if (split === undefined) return undefined;
  const parts: Pick<Heading, 'title' | 'lineNumber'>[] = [];
  const headings: Heading[] = [];
  for (const node of split.nodes) {
    const {
      token: { markup },
      type,
      lineNumber,
    } = node;
    const title = type === 'heading' ? singleSpaced(textOf(inlinesIn(node))) : '';
    const open = headings.at(-1)?.part === parts.length - 1 ? headings.at(-1) : undefined;
    if (title !== '' && markup === '##') parts.push({ title, lineNumber });
    else if (title !== '' && markup === '###') {
      if (parts.length === 0)
        report(lineNumber, 'This item belongs to no part. Put "## Title" above it.');
      headings.push({ title, part: parts.length - 1, nodes: [], lineNumber });
    } else if (open !== undefined) open.nodes.push(node);
    else if (markup !== '#')
      report(lineNumber, 'This text belongs to no item. Put "### Title (5 min)" above it.');
  }
  for (const [at, { title, lineNumber }] of parts.entries())
    if (headings.every(({ part }) => part !== at))
      report(
        lineNumber,
        `The part ${quoted(title)} has no item. Add "### Title (5 min)" below it.`,
      );
  if (parts.length + headings.length === 0)
    report(1, 'The lecture is empty. Add "## A part" and "### An item".');
  reportUnshown(split.nodes, report);
  const width = widthOf(
    descendantsOf(split.nodes)
      .filter(({ type }) => type === 'paragraph')
      .flatMap(({ lines }) => lines),
  );
  return {
    ...readLectureHead(split.head, report),
    parts: parts.map(({ title }) => title),
    items: headings.map((heading) => readItem(heading, { lines: split.lines, width }, report)),
  };
}

export function parseLecture(text: string): ParsedLecture {
  const problems: LessonProblem[] = [];
  const lecture = readLecture(text, (line, detail, severity) => {
    if (severity !== 'warning') problems.push({ line, detail });
  });
  return lecture === undefined || problems.length > 0
    ? { ok: false, problems: inFileOrder(problems) }
    : { ok: true, lecture };
}

/** Names each lesson and step that the lecture links to and that does not exist. */
export function missingIn(
  { items }: Lecture,
  stepCountOf: (lesson: string) => number | undefined,
): LessonProblem[] {
  return items.flatMap(({ links, lineNumber: line }) =>
    links
      .filter((link) => link.kind === 'lesson')
      .flatMap(({ id, steps = [] }) => {
        const count = stepCountOf(id);
        if (count === undefined)
          return {
            line,
            detail: `There is no lesson ${quoted(id)}. Correct its id, or add that lesson too.`,
          };
        return steps
          .filter((step) => step > count)
          .map((step) => ({
            line,
            detail: `The lesson ${quoted(id)} has no step ${step}. Its last one is ${count}.`,
          }));
      }),
  );
}
