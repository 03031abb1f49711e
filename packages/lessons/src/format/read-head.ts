/**
 * Reads the `name: value` lines at the top of a lesson. Other names, such as `author`, are ignored.
 */
import type { Lesson } from './lesson.ts';
import { type Line, quoted, type Report, singleSpaced } from './text.ts';

type Head = Pick<Lesson, 'id' | 'number' | 'title' | 'minutes' | 'goal' | 'people' | 'language'>;

const ID_PATTERN = /^[a-z\d][a-z\d-]{0,63}$/u;
export const isLessonId = (text: string): boolean => ID_PATTERN.test(text);

const forms = new Map<string, readonly [RegExp, string]>([
  ['id', [ID_PATTERN, 'up to 64 small letters, digits and hyphens']],
  ['lesson', [/^\d{1,4}$/u, 'a whole number, such as 3']],
  ['minutes', [/^[1-9]\d{0,2}$/u, 'a whole number, such as 8']],
  ['title', [/^.{1,200}$/u, 'up to 200 characters']],
  ['language', [/^[a-z]{2,3}(?:-[a-z\d]{2,8})*$/iu, 'a language tag, such as en or pt-BR']],
]);

export function readHead(lines: readonly Line[], report: Report): Head {
  const fields = new Map<string, string>();
  for (const { text, lineNumber } of lines) {
    if (text === '' || text.startsWith('#')) continue;
    const match = /^([\w-]+) ?: ?(?:"([^"]*)"|'([^']*)'|(.*))$/u.exec(singleSpaced(text));
    const name = match?.[1]?.toLowerCase() ?? '';
    const value = match?.slice(2).join('') ?? '';
    const [pattern, form] = forms.get(name) ?? [];
    if (match === null)
      report(lineNumber, 'Write each field of the head on one line: "name: value".');
    else if (fields.has(name)) report(lineNumber, `The head has "${name}" twice. Remove one.`);
    else if (pattern?.test(value) === false) {
      report(lineNumber, `"${name}" cannot be ${quoted(value)}. Write ${form}.`);
    }
    fields.set(name, value);
  }
  const required = (name: string): string => {
    const value = fields.get(name) ?? '';
    if (value === '') report(1, `The head has no ${name}. Add a line "${name}: …".`);
    return value;
  };
  const [number, people, language] = ['lesson', 'people', 'language'].map((name) =>
    fields.get(name),
  );
  return {
    id: required('id'),
    title: required('title'),
    minutes: Number(required('minutes')),
    goal: required('goal'),
    ...(number !== undefined && { number: Number(number) }),
    ...(people !== undefined && { people }),
    ...(language !== undefined && { language }),
  };
}
