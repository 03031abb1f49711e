/**
 * Parses a lesson file (docs/teaching/lessons.md). Whether its statements are true is decided by
 * `checkLesson`.
 */
import { type Lesson, type LessonProblem, needsStory, type Prose } from '../format/lesson.ts';
import { blocksOf, outlineOf, type Section } from './outline.ts';
import { readProse } from './read-prose.ts';
import { readAnomalies } from './read-anomalies.ts';
import { readFunctions } from './read-functions.ts';
import { readHead } from './read-head.ts';
import { readStep, STEP_NUMBER } from './read-step.ts';
import { readTask } from './read-task.ts';
import { storiesOf } from '../format/stories.ts';
import { quoted, type Report } from '../format/text.ts';

export type ParsedLesson =
  | { readonly ok: true; readonly lesson: Lesson; readonly warnings?: readonly LessonProblem[] }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

export const LESSON_LENGTH_MAX = 64_000;
const PROBLEMS_MAX = 100;

const stepBlocks = [
  'schedule',
  'again',
  'versions',
  'read-rule',
  'timing',
  'picture',
  'program',
  'rule',
];
/** The fixed headings, each with the kinds of block that it takes. */
const headings = new Map<string, readonly string[]>([
  ['Tries', ['wrong', 'right']],
  ['Hints', []],
  ['Reveal', []],
  ['Where it happens', ['anomaly']],
  ['Remember', []],
  ['For the teacher', []],
  ['Functions', ['dag', 'js']],
  ['Variants', ['variant']],
]);

export const inFileOrder = (problems: readonly LessonProblem[]): readonly LessonProblem[] =>
  problems.toSorted((a, b) => a.line - b.line).slice(0, PROBLEMS_MAX);

function parse(text: string, allowsFlaws: boolean): ParsedLesson {
  const problems: LessonProblem[] = [];
  const warnings: LessonProblem[] = [];
  const lesson = readLesson(text, (line, detail, severity) => {
    const isTolerated = severity === 'warning' || (severity === 'flaw' && allowsFlaws);
    (isTolerated ? warnings : problems).push({ line, detail });
  });
  if (lesson === undefined || problems.length > 0)
    return { ok: false, problems: inFileOrder(problems) };
  return { ok: true, lesson, ...(warnings.length > 0 && { warnings: inFileOrder(warnings) }) };
}

export const parseLesson = (text: string): ParsedLesson => parse(text, false);

/**
 * Parses a lesson that is in use already. A stored lesson must still open, so it may have flaws, and may
 * depend on what stands in its comments.
 */
export function parseStoredLesson(text: string): ParsedLesson {
  const parsed = parse(text, true);
  if (parsed.ok) return parsed;
  const withComments = parse(text.replaceAll('<!--', '&lt;!--'), true);
  return withComments.ok ? withComments : parsed;
}

const fixedHeadingOf = (title: string): string | undefined =>
  [...headings.keys()].find((each) => each.toLowerCase() === title.toLowerCase());

const isSectionTitle = (title: string): boolean =>
  STEP_NUMBER.test(title) || fixedHeadingOf(title) !== undefined;

function readLesson(text: string, report: Report): Lesson | undefined {
  if (text.length > LESSON_LENGTH_MAX) {
    report(1, `A lesson has at most ${LESSON_LENGTH_MAX} characters. Split this one.`);
    return undefined;
  }
  const outline = outlineOf(text, isSectionTitle, report);
  if (outline === undefined) return undefined;
  const { numbered, fixed } = sortSections(outline.sections, report);
  const steps = numbered.map((section) => readStep(section, report));
  const [story] = storiesOf({ steps });
  const [first] = numbered.flatMap((section) => blocksOf(section, 'schedule', 'again'));
  if (story === undefined || story.lineNumber !== first?.lineNumber) {
    report(first?.lineNumber ?? 1, 'No story has begun. Begin with a block "schedule new LEVEL".');
  }
  const early = steps.slice(0, (story?.lines[0]?.step ?? 1) - 1).find(({ versions }) => versions);
  if (early?.versions !== undefined)
    report(early.versions.lineNumber, 'No story has begun, so there are no versions to show.');
  const unpriced = steps.slice(0, (story?.lines[0]?.step ?? 1) - 1).find(({ timing }) => timing);
  if (unpriced?.timing !== undefined)
    report(unpriced.timing.lineNumber, 'No story has begun, so there is no run to time.');
  for (const { picture } of steps.slice(0, (story?.lines[0]?.step ?? 1) - 1))
    if (picture !== undefined && needsStory(picture))
      report(picture.lineNumber, 'No story has begun, so this picture has nothing to draw.');
  const firstStory = story?.lines.map(({ line }) => line) ?? [];
  const parts = {
    ...readHead(outline.head, report),
    steps,
    hints: readThree(fixed.get('Hints'), report),
    reveal: readProse(fixed.get('Reveal')?.nodes),
    remember: readThree(fixed.get('Remember'), report),
    teacher: readProse(fixed.get('For the teacher')?.nodes),
    where: readAnomalies(fixed.get('Where it happens'), firstStory, report),
    ...readFunctions(fixed.get('Functions'), report),
  };
  const task = readTask(numbered, fixed.get('Tries'), fixed.get('Variants'), report);
  return { ...parts, ...(task && { task }) };
}

function sortSections(sections: readonly Section[], report: Report) {
  const numbered: Section[] = [];
  const fixed = new Map<string, Section>();
  const names = [...headings.keys()];
  for (const section of sections) {
    const { title, lineNumber } = section;
    const name = fixedHeadingOf(title);
    if (STEP_NUMBER.test(title)) {
      const number = numbered.push(section);
      if (Number.parseInt(title, 10) !== number) report(lineNumber, `Number this step ${number}.`);
      reportStrayBlocks(section, stepBlocks, report);
    } else if (name === undefined) {
      const remedy = `Number it as a step, or use one of: ${names.join(', ')}.`;
      report(lineNumber, `The heading ${quoted(title)} is unknown. ${remedy}`);
    } else {
      if (fixed.has(name)) report(lineNumber, `There are two sections "${name}". Join them.`);
      fixed.set(name, section);
      reportStrayBlocks(section, headings.get(name) ?? [], report);
    }
  }
  return { numbered, fixed };
}

/** A misspelt or misplaced block would otherwise go unchecked. */
function reportStrayBlocks({ blocks }: Section, kinds: readonly string[], report: Report): void {
  for (const { kind, info, lineNumber } of blocks.filter((block) => !kinds.includes(block.kind))) {
    const [home] = [...headings].find(([, taken]) => taken.includes(kind)) ?? [];
    let remedy = kinds.length === 0 ? 'Remove it.' : `Use one of ${kinds.join(', ')}.`;
    if (home !== undefined) remedy = `Move it under "## ${home}".`;
    if (stepBlocks.includes(kind)) remedy = 'Move it into a numbered step.';
    if (kinds.includes('js') && /^py(?:thon)?$/u.test(kind))
      remedy = `A lesson cannot play Python. Write ${quoted(info)} as a "js" block.`;
    report(lineNumber, `A block of the kind ${quoted(kind)} cannot stand here. ${remedy}`);
  }
}

const itemsIn = (block: Prose[number]): readonly Prose[] =>
  block.kind === 'list' ? block.items : [[block]];

/** Three paragraphs do too, and so do three items of which one is indented below another. */
function readThree(section: Section | undefined, report: Report): readonly Prose[] {
  if (section === undefined) return [];
  const outer = readProse(section.nodes.filter(({ type }) => type !== 'hr')).flatMap(itemsIn);
  const flattened = outer.flat().flatMap(itemsIn);
  const items = outer.length !== 3 && flattened.length === 3 ? flattened : outer;
  if (items.length !== 3) {
    report(
      section.lineNumber,
      `"${section.title}" has ${items.length} items. Write a list of three.`,
    );
  }
  return items;
}
