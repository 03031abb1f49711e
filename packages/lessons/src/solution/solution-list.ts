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

/** Returns `undefined` if the text is no such list. */
export function parseSolutionList(text: string) {
  const [, lessonId, lineEnd = '\n'] = /^# Stormglass solutions: (\S+)(\r?\n)/u.exec(text) ?? [];
  if (lessonId === undefined) return undefined;
  const [, ...entries] = text.replaceAll(lineEnd, '\n').split('\n## ');
  const solutions = entries.map((entry): NamedSolution => {
    const [name = '', ...lines] = entry.replace(/\n$/u, '').split('\n');
    return { name, solution: lines.join('\n').replaceAll(/^ (?= *## )/gmu, '') };
  });
  return { lessonId, solutions };
}
