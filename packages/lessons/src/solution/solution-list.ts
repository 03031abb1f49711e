/**
 * The solutions of a class as one text, which the server exports and `lesson grade` reads.
 */

export interface NamedSolution {
  readonly name: string;
  readonly solution: string;
}

/** A solution's own `## ` lines are indented by one more space, so that none can pass for a name. */
export function formatSolutionList(lessonId: string, solutions: readonly NamedSolution[]): string {
  const entries = solutions.map(
    ({ name, solution }) =>
      `\n## ${name.replaceAll(/\s/gu, ' ')}\n${solution.replaceAll(/^(?= *## )/gmu, ' ')}\n`,
  );
  return `# Stormglass solutions: ${lessonId}\n${entries.join('')}`;
}

const FIRST_LINE =
  /^[^\S\r\n]*#[^\S\r\n]*Stormglass\s+solutions\s*:\s*(\S+)[^\S\r\n]*(\r*\n|\r|$)/imu;

/** Whether a text has several names as the server writes them. As one solution they would be comments. */
export const looksLikeList = (text: string): boolean =>
  (text.match(/^\s?## .* \(\S+\)[^\S\r\n]*$/gmu) ?? []).length > 1;

/** Returns `undefined` if the text is no such list. */
export function parseSolutionList(text: string) {
  const [, lessonId, lineEnd = ''] = FIRST_LINE.exec(text) ?? [];
  if (lessonId === undefined) return undefined;
  const [, ...entries] = text.replaceAll(lineEnd || '\n', '\n').split('\n## ');
  const solutions = entries.map((entry): NamedSolution => {
    const [name = '', ...lines] = entry.replace(/\n$/u, '').split('\n');
    return { name, solution: lines.join('\n').replaceAll(/^ (?= *## )/gmu, '') };
  });
  return { lessonId, solutions };
}
