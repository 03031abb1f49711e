// Keeps knowledge of earlier releases in packages/migrations. Elsewhere a comment describes the data, as in
// "a record without an id", because that stays true and can be checked against the code.

/** The migrations, the tests of recorded data and of the upgrade from the last release, and this rule. */
const ALLOWED = [
  /^packages\/migrations\//u,
  /^e2e\/contract\/(?:recorded-|cluster-upgrade\.)/u,
  /\/(?:testkit\/recorded-[\w-]+|recorded-[\w.-]+\.test)\.ts$/u,
  /^e2e\/cluster\/last-release\.ts$/u,
  /^e2e\/soak\/release[./]/u,
  /^tools\/tidy\/earlier-releases\./u,
];

export const mayNameReleases = (path: string): boolean => ALLOWED.some((one) => one.test(path));

/** The versions that the changelog has a section for, except the current one. */
export const earlierVersionsIn = (changelog: string, current: string): string[] =>
  Array.from(changelog.matchAll(/^## (\d+\.\d+\.\d+)/gmu), ([, version = '']) => version).filter(
    (version) => version !== current,
  );

/** The space between two words, which may be a line break inside a comment. */
const GAP = String.raw`(?: |\n *(?:\*|//|#)? ?)`;

/**
 * "The last release" and "the previous release" are allowed: code for a rolling upgrade is about whichever
 * release that is.
 */
const WORDINGS = [
  String.raw`\b(?:earlier|earliest|early|older|old|former|first)${GAP}releases?\b(?!${GAP}of (?!Stormglass))`,
  String.raw`\breleases${GAP}(?:before|up to|since)\b`,
  String.raw`\b(?:before|since|until|up${GAP}to)${GAP}(?:(?:data|storage)${GAP})?(?:format|protocol|contract)${GAP}\d+\b(?!\.\d)`,
];

/**
 * Finds those wordings, and an earlier version in a sentence. A version in quotes or after a sign such as `@`
 * is data, such as the version of a package in a test.
 */
export function releaseProblems(path: string, text: string, versions: readonly string[]): string[] {
  const numbers = versions.map((version) => version.replaceAll('.', String.raw`\.`)).join('|');
  const inSentence = String.raw`(?<=(?:[a-z,]|\*|//) )(?:${numbers})(?![\w-]|\.\d)`;
  const pattern = new RegExp([...WORDINGS, inSentence].join('|'), 'giu');
  return Array.from(text.matchAll(pattern), ({ index, 0: found }) => {
    const line = text.slice(0, index).split('\n').length;
    const words = found.replaceAll(new RegExp(GAP, 'gu'), ' ');
    return `${path}:${line}: "${words}": describe the data, or move the code to packages/migrations`;
  });
}
