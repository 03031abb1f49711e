/**
 * `lesson pack`: writes a lesson or a lecture and the built player into one HTML file, and prints its path.
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf } from '../format/text.ts';
import { type PackedContent, packLesson } from '../pack/pack-lesson.ts';
import type { LessonFile } from './built-in.ts';
import {
  checkedLecture,
  CommandError,
  filesAt,
  lessonsBeside,
  problemLines,
  readLesson,
  readLessonText,
  userPath,
} from './files.ts';
import { isLectureText } from '../format/lecture.ts';

const BUILD = fileURLToPath(new URL('../../../../apps/studio/dist/', import.meta.url));

const readBuilt = (path: string): Promise<string> =>
  readFile(join(BUILD, path), 'utf8').catch(() => {
    throw new CommandError(
      `The studio's build lacks ${path}. Delete ${BUILD} and use "npm run lesson".`,
    );
  });

const delivered = ({ lesson, text }: LessonFile) => ({ digest: digestOf(text), parsed: lesson });

/** A lecture takes along the lessons that it links to. */
function contentOf(
  path: string,
  text: string,
  beside: readonly string[],
): { readonly id: string; readonly content: PackedContent } {
  if (!isLectureText(text)) {
    const file = readLesson(path);
    return { id: file.lesson.id, content: { lessons: [delivered(file)] } };
  }
  const known = lessonsBeside(beside);
  const checked = checkedLecture(text, known);
  if (!checked.ok) throw new CommandError(problemLines(path, checked.problems));
  const { lecture } = checked;
  const ids = new Set(
    lecture.items.flatMap(({ links }) =>
      links.flatMap((link) => (link.kind === 'lesson' ? link.id : [])),
    ),
  );
  return {
    id: lecture.id,
    content: { lecture, lessons: [...ids].flatMap((id) => known.get(id) ?? []).map(delivered) },
  };
}

/** `out` is a file if it ends in `.html`, and else a folder. */
export async function packCommand(names: readonly string[], out = '.'): Promise<number> {
  const isFile = /\.html?$/u.test(out);
  const paths = names.flatMap((name) => filesAt(name, '.md'));
  const texts = paths.map(readLessonText);
  const lessons = paths.map((path, at) => contentOf(path, texts[at] ?? '', texts));
  if (isFile && lessons.length > 1)
    throw new CommandError('For several lessons, --out must name a folder.');
  for (const { id, content } of lessons) {
    const html = await packLesson(content, await readBuilt('learn.html'), readBuilt);
    const path = userPath(isFile ? out : join(out, `${id}.html`));
    try {
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, html);
    } catch (error) {
      throw new CommandError(`${path} cannot be written. ${String(error)}`);
    }
    console.log(path);
  }
  return 0;
}
