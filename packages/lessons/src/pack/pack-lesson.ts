/**
 * Makes one HTML file of a lesson and the built player. Browsers load no modules from a disk, so an import
 * map holds each as a data URL. The file's policy forbids every request.
 */
import type { DeliveredLesson } from '../format/lesson.ts';
import type { Lecture } from '../format/lecture.ts';

/** One lesson, or a lecture with the lessons that it plays. */
export interface PackedContent {
  readonly lessons: readonly DeliveredLesson[];
  readonly lecture?: Lecture;
}

type ReadAsset = (path: string) => Promise<string>;

const ASSETS = '/assets/learn/';
/** A module's reference to another one of the same build. */
const SPECIFIER = /["'`]\.\/([\w.-]+\.js)["'`]/gu;

/** The style sheet of a part that loads late, and the list by which Vite's import of the part asks for it. */
const LATE_STYLE = /["'`]\.\/([\w.-]+\.css)["'`]/gu;
const PRELOADS = /__vite__mapDeps\(\[[\d,]*\]\)/gu;

const POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' data:",
  "style-src 'unsafe-inline'",
  'img-src data:',
  'worker-src blob:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** JSON that cannot end the script element around it. */
const embed = (value: unknown): string => JSON.stringify(value).replaceAll('<', String.raw`\u003c`);

function assetName(source: string, pattern: string): string {
  const name = new RegExp(`${ASSETS}(${pattern})`, 'u').exec(source)?.[1];
  if (name === undefined) throw new Error(`The built player names no file like ${pattern}.`);
  return name;
}

async function modulesOf(entry: string, read: ReadAsset) {
  const lateStyles = new Set<string>();
  const urls = new Map<string, string>();
  const names = new Set([entry]);
  // The loop also visits the names that it adds.
  for (const name of names) {
    // Without a network the lazy parts may be missing. Each says so when it is opened.
    const reading = read(ASSETS + name);
    const source = await (name === entry ? reading : reading.catch(() => undefined));
    if (source === undefined) continue;
    for (const [, imported = ''] of source.matchAll(SPECIFIER)) names.add(imported);
    for (const [, style = ''] of source.matchAll(LATE_STYLE)) lateStyles.add(style);
    const code = source
      .replaceAll(PRELOADS, '[]')
      .replaceAll(SPECIFIER, '"$1"')
      .replaceAll(/[%#?\t\r\n]/gu, encodeURIComponent);
    urls.set(name, `data:text/javascript;charset=utf-8,${code}`);
  }
  return { imports: Object.fromEntries(urls), lateStyles };
}

/** `page` is the built learn.html, or its head. Rejects if `read` fails for a part that lessons need. */
export async function packLesson(
  { lessons, lecture }: PackedContent,
  page: string,
  read: ReadAsset,
): Promise<string> {
  const entry = assetName(page, String.raw`learn-[\w-]+\.js`);
  const { imports, lateStyles } = await modulesOf(entry, read);
  const [style, engine, ...late] = await Promise.all([
    read(ASSETS + assetName(page, String.raw`[\w-]+\.css`)),
    read(ASSETS + assetName(imports[entry] ?? '', String.raw`engine\.worker-[\w-]+\.js`)),
    ...Array.from(lateStyles, (name) => read(ASSETS + name).catch(() => '')),
  ]);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="content-security-policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>A Stormglass lesson</title>
<link rel="icon" href="data:,">
<style>${[style, ...late].join('\n')}</style>
<div id="root"></div>
<noscript>This lesson needs JavaScript. Open the file in a browser.</noscript>
<script type="application/json" id="lessons">${embed(lessons)}</script>${lecture ? `\n<script type="application/json" id="lecture">${embed(lecture)}</script>` : ''}
<script type="application/json" id="engine-source">${embed(engine)}</script>
<script type="importmap">${embed({ imports })}</script>
<script type="module">import "${entry}";</script>
</html>
`;
}
