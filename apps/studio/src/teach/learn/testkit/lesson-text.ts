/** The shipped lessons for the studio's tests, which have no Node.js types. */
const files = import.meta.glob<string>('../../../../../../lessons/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function lessonText(id: string): string {
  const [, text] = Object.entries(files).find(([path]) => path.endsWith(`-${id}.md`)) ?? [];
  if (text === undefined) throw new Error(`There is no lesson ${id}.`);
  return text;
}

export const lessonTexts = Object.entries(files).flatMap(([path, text]) =>
  /\/\d+-[^/]+$/u.test(path) ? [text] : [],
);
