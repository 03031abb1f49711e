/**
 * Reads the YAML at the top of a lesson or a lecture. Other names, such as `author`, are ignored.
 */
import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import type { Lesson } from '../format/lesson.ts';
import { type Line, quoted, type Report, singleSpaced } from '../format/text.ts';
import { readPhrase } from './read-prose.ts';
import type { Lecture } from '../format/lecture.ts';

type Head = Pick<Lesson, 'id' | 'number' | 'title' | 'minutes' | 'goal' | 'people' | 'language'>;

const ID_PATTERN = /^[a-z\d][a-z\d-]{0,63}$/u;
export const isLessonId = (text: string): boolean => ID_PATTERN.test(text);

const forms = new Map<string, readonly [RegExp, string]>([
  ['id', [ID_PATTERN, 'up to 64 small letters, digits and hyphens']],
  ['lecture', [ID_PATTERN, 'up to 64 small letters, digits and hyphens']],
  ['lesson', [/^\d{1,4}$/u, 'a whole number, such as 3']],
  ['minutes', [/^[1-9]\d{0,2}$/u, 'a whole number, such as 8']],
  ['title', [/^.{1,200}$/u, 'up to 200 characters']],
  ['language', [/^[a-z]{2,3}(?:-[a-z\d]{2,8})*$/iu, 'a language tag, such as en or pt-BR']],
]);

const textFields = ['title', 'goal', 'people'];
const lessonFields = new Set(['id', 'lesson', 'minutes', 'language', ...textFields]);
const lectureFields = new Set(['lecture', 'title', 'goal', 'language']);

const FIELD = /^([\w-]+)\s*:\s*(.*)$/u;
const isRemark = (text: string): boolean => /^\s*(?:$|#)/u.test(text);

/** Every value is a string, so that `id: 007` and `language: no` stay as they are. */
function parseYaml(texts: readonly string[]) {
  const lineCounter = new LineCounter();
  const options = { schema: 'failsafe', uniqueKeys: false, prettyErrors: false, lineCounter };
  return { document: parseDocument(texts.join('\n'), options), lineCounter };
}

/** Returns `undefined` for a value that is no text. A list of people is one. */
function textIn(node: unknown, name: string, document: Document): string | undefined {
  const value = isAlias(node) ? node.resolve(document) : node;
  if (isSeq(value) && name === 'people') {
    const names = value.items.map((item) => textIn(item, '', document));
    return names.includes(undefined) ? undefined : names.join(', ');
  }
  if (!isScalar(value)) return undefined;
  const text = singleSpaced(String(value.value));
  return value.type === 'PLAIN' && /^(?:null|~)$/u.test(text) ? '' : text;
}

/** Whether YAML refuses a field, such as `goal: Say: why`, or cuts it, as in `title: Ferry #2`. */
function needsQuotes(name: string, value: string): boolean {
  if (/^[\p{L}\d][^:#]*$/u.test(value)) return false;
  const { document } = parseYaml([`value: ${value}`]);
  const node = document.get('value', true);
  if (document.errors.length > 0 || /^![^!]/u.test(value)) return true;
  if (isAlias(node)) return !/^\*[\w-]+$/u.test(value);
  if (!textFields.includes(name)) return false;
  const isCut = isScalar(node) && node.type === 'PLAIN' && /^[^\s#]/u.test(node.comment ?? '');
  return isCut || textIn(node, name, document) === undefined;
}

/** Lessons have always allowed any text after `name:`, also where that is not valid YAML. */
function asYaml(texts: readonly string[]): readonly string[] {
  return texts.map((text, index) => {
    const [, name, value = ''] = FIELD.exec(text) ?? [];
    if (name === undefined) return text;
    const next = texts.find((each, at) => at > index && !isRemark(each));
    const isQuoted =
      (next === undefined || FIELD.test(next)) && needsQuotes(name.toLowerCase(), value);
    const bare = /^"([^"]*)"$/u.exec(value)?.[1] ?? value;
    return `${name}: ${isQuoted ? JSON.stringify(bare) : value}`;
  });
}

function parseHead(texts: readonly string[]) {
  const parsed = parseYaml(asYaml(texts));
  const flush = texts.map((text) => text.trimStart());
  const isFlat = flush.every((text) => isRemark(text) || FIELD.test(text));
  // Fields of one line each may be indented in any way.
  return parsed.document.errors.length > 0 && isFlat ? parseYaml(asYaml(flush)) : parsed;
}

/** Returns `undefined` if the head is not valid YAML. */
function readFields(
  lines: readonly Line[],
  report: Report,
  known: ReadonlySet<string>,
): Map<string, string> | undefined {
  const texts = lines.map(({ text }) => text.replaceAll(/\s/gu, ' ').trimEnd());
  const { document, lineCounter } = parseHead(texts);
  const lineAt = (offset = 0): number =>
    (lines[lineCounter.linePos(offset).line - 1] ?? lines.at(-1))?.lineNumber ?? 1;
  const [error] = document.errors;
  if (error !== undefined) {
    const remedy = 'Write "name: value", with quotes around a value that has ": ".';
    report(lineAt(error.pos[0]), `The head is not valid YAML here: ${error.message}. ${remedy}`);
    return undefined;
  }
  const fields = new Map<string, string>();
  for (const { key, value: node } of isMap(document.contents) ? document.contents.items : []) {
    const name = textIn(key, '', document)?.toLowerCase() ?? '';
    if (!known.has(name)) continue;
    const value = textIn(node, name, document);
    const lineNumber = lineAt(isScalar(key) ? key.range?.[0] : 0);
    const [pattern, form] = forms.get(name) ?? [];
    if (fields.has(name)) report(lineNumber, `The head has "${name}" twice. Remove one.`);
    else if (value === undefined)
      report(lineNumber, `"${name}" must be a string. Put its value in quotes.`);
    else if (pattern?.test(value) === false)
      report(lineNumber, `"${name}" cannot be ${quoted(value)}. Write ${form}.`);
    fields.set(name, value ?? '?');
  }
  return fields;
}

function readRequired(
  fields: ReadonlyMap<string, string> | undefined,
  name: string,
  report: Report,
): string {
  const value = fields?.get(name) ?? '';
  if (value === '' && fields !== undefined)
    report(1, `The head has no ${name}. Add a line "${name}: …".`);
  return value;
}

export function readLectureHead(
  lines: readonly Line[],
  report: Report,
): Pick<Lecture, 'id' | 'title' | 'goal' | 'language'> {
  const fields = readFields(lines, report, lectureFields);
  const [goal, language] = [fields?.get('goal'), fields?.get('language')];
  return {
    id: readRequired(fields, 'lecture', report),
    title: readRequired(fields, 'title', report),
    ...(goal !== undefined && { goal }),
    ...(language !== undefined && { language }),
  };
}

export function readHead(lines: readonly Line[], report: Report): Head {
  const fields = readFields(lines, report, lessonFields);
  const required = (name: string): string => readRequired(fields, name, report);
  const [number, people, language] = ['lesson', 'people', 'language'].map((name) =>
    fields?.get(name),
  );
  return {
    id: required('id'),
    title: required('title'),
    minutes: Number(required('minutes')),
    goal: readPhrase(required('goal')),
    ...(number !== undefined && { number: Number(number) }),
    ...(people !== undefined && { people: readPhrase(people) }),
    ...(language !== undefined && { language }),
  };
}
