/**
 * `lesson pack`: writes a lesson and the built player into one HTML file, and prints its path.
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf } from '../format/text.ts';
import { packLesson } from '../pack/pack-lesson.ts';
import { CommandError, filesAt, readLesson, userPath } from './files.ts';

const BUILD = fileURLToPath(new URL('../../../../apps/studio/dist/', import.meta.url));

const readBuilt = (path: string): Promise<string> =>
  readFile(join(BUILD, path), 'utf8').catch(() => {
    throw new CommandError(
      `The studio's build lacks ${path}. Delete ${BUILD} and use "npm run lesson".`,
    );
  });

/** `out` is a file if it ends in `.html`, and else a folder. */
export async function packCommand(names: readonly string[], out = '.'): Promise<number> {
  const isFile = /\.html?$/u.test(out);
  const lessons = names.flatMap((name) => filesAt(name, '.md')).map((name) => readLesson(name));
  if (isFile && lessons.length > 1)
    throw new CommandError('For several lessons, --out must name a folder.');
  for (const { lesson, text } of lessons) {
    const delivered = { digest: digestOf(text), parsed: lesson };
    const html = await packLesson(delivered, await readBuilt('learn.html'), readBuilt);
    const path = userPath(isFile ? out : join(out, `${lesson.id}.html`));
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
