/**
 * Decides whether a lesson file is well formed and tells the truth. Its prose is not judged.
 */
import {
  describeDagProblem,
  type FunctionDefinition,
  type Result,
  validateDag,
} from '@stormglass/core';
import type { Lesson, LessonProblem, Task } from '../format/lesson.ts';
import { inFileOrder, parseLesson } from '../read/parse-lesson.ts';
import { plainText } from '../format/prose.ts';
import { storiesOf } from '../format/stories.ts';
import { checkAnomaly } from './check-anomaly.ts';
import { checkStory } from './check-story.ts';
import { type CheckedTask, checkTask } from './check-task.ts';
import { Findings } from './findings.ts';

export interface CheckOptions {
  /** The server's analysis of a source. It is passed in because it needs Node. */
  readonly analyzeFunction: (
    input: Pick<FunctionDefinition, 'name' | 'source' | 'version'>,
  ) => Result<FunctionDefinition>;
  /** How many ordinary runs each right try must also survive; default 0. */
  readonly ordinaryRuns?: number;
}

export interface LessonCheck extends CheckedTask {
  /** Absent if the file cannot be parsed. */
  readonly lesson?: Lesson;
  readonly problems: readonly LessonProblem[];
  /** Weaknesses that do not refuse the lesson. */
  readonly warnings: readonly LessonProblem[];
}

const STEPS_MIN = 5;
const STEPS_MAX = 10;
const STEP_WORDS_MAX = 75;

export async function checkLesson(text: string, options: CheckOptions): Promise<LessonCheck> {
  const parsed = parseLesson(text);
  if (!parsed.ok) return { problems: parsed.problems, warnings: [], tries: [], assumptions: [] };
  const { lesson } = parsed;
  const findings = new Findings(text);
  checkSize(lesson, findings);
  checkFunctions(lesson, options, findings);
  for (const story of storiesOf(lesson)) await checkStory(story, findings);
  for (const anomaly of lesson.where) await checkAnomaly(anomaly, findings);
  const task =
    lesson.task === undefined
      ? { tries: [], assumptions: [] }
      : await checkTask(lesson.task, options.ordinaryRuns ?? 0, findings);
  const warnings = inFileOrder([...(parsed.warnings ?? []), ...warningsOn(lesson.task)]);
  return { lesson, problems: inFileOrder(findings.problems), warnings, ...task };
}

function warningsOn(task: Task | undefined): readonly LessonProblem[] {
  if (task === undefined) return [];
  const detail =
    'The task has no variants, so a solution that works only with these values may pass. ' +
    'Add "## Variants" with another start value, or without a run.';
  return task.variants.length > 0 ? [] : [{ line: task.lineNumber, detail }];
}

function checkSize({ steps, task }: Lesson, findings: Findings): void {
  const end = steps.at(-1)?.lineNumber ?? 1;
  if (steps.length < STEPS_MIN || steps.length > STEPS_MAX) {
    findings.add(end, `The lesson has ${steps.length} steps. Write ${STEPS_MIN} to ${STEPS_MAX}.`);
  }
  for (const { prose, answers = [], lineNumber } of steps) {
    const words = plainText([...prose, ...answers.flatMap(({ text }) => text)]).split(' ').length;
    if (words <= STEP_WORDS_MAX) continue;
    findings.add(
      lineNumber,
      `This step has ${words} words. Shorten it to ${STEP_WORDS_MAX}, or split it.`,
    );
  }
  if (steps.every(({ answers }) => answers === undefined)) {
    findings.add(end, 'The lesson has no question. Add answers "- [x] …" and "- [ ] …" to a step.');
  }
  if (task === undefined) return;
  const right = task.tries.filter(({ isRight }) => isRight).length;
  if (right === 0 || task.tries.length - right < 2) {
    findings.add(
      task.lineNumber,
      'The task needs one right try and two wrong ones. Add them under "## Tries".',
    );
  }
}

function checkFunctions(
  { functions, dag }: Lesson,
  { analyzeFunction }: CheckOptions,
  findings: Findings,
): void {
  const analysed = new Map<string, FunctionDefinition>();
  for (const { name, source, lineNumber } of functions) {
    const result = analyzeFunction({ name, source, version: 1 });
    if (result.ok) analysed.set(name, result.value);
    else findings.add(lineNumber + (result.failure.line ?? 0), result.failure.detail);
  }
  if (dag === undefined || analysed.size < functions.length) return;
  const shape = { nodes: dag.nodes.map((id) => ({ id, function: id })), edges: dag.edges };
  for (const problem of validateDag(shape, (name) => analysed.get(name))) {
    findings.add(dag.lineNumber, describeDagProblem(problem));
  }
}
