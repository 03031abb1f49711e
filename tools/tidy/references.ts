// Finds references that lead nowhere: Markdown links, mentions of pages, repository paths and ADR numbers.
import { posix } from 'node:path';
import type { RepositoryFile } from './repository.ts';

export interface ReferenceTargets {
  /** Whether a file or folder exists, by its path from the root. */
  readonly exists: (path: string) => boolean;
  /** The text of every Markdown page, by path. */
  readonly pages: ReadonlyMap<string, string>;
}

const link = /(?<=\]\(|\b(?:src|srcset)=")(?![a-z]+:)[^\s)"]+/gu;
const pageMention = /(?<![\w./*-])[\w.][\w./-]*\.md\b(?:#[\w-]+)?/gu;
const quotedPath = /(?<=`)(?:apps|docs|e2e|packages|tools)\/[\w./-]+(?=`)/gu;
const adrNumber = /(?<=\bADR )\d+/gu;
/** A quick look at a line of code, which spares most lines the patterns above. */
const mayRefer = /\.md|`\w+\/|ADR /u;
const buildOutput = /\/(?:dist|\.cache)(?:\/|$)/u;

/** The anchors that GitHub gives to a page's headings. */
const anchorsOf = (page: string): string[] =>
  (page.match(/(?<=^#+ ).*/gmu) ?? []).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** One message for each reference in the file whose target is missing. */
export function referenceProblems(
  { path, text }: RepositoryFile,
  { exists, pages }: ReferenceTargets,
): string[] {
  const folder = posix.dirname(path);
  const packageFolder = path.split('/').slice(0, 2).join('/');

  const resolves = (reference: string, base: string): boolean => {
    const [file = '', anchor] = reference.split('#');
    const target = file === '' ? path : posix.join(base, file);
    return (
      exists(target) &&
      (anchor === undefined || anchorsOf(pages.get(target) ?? '').includes(anchor))
    );
  };
  // Every package may have a SPEC.md, and every user's project an AGENTS.md, so these name no one file.
  const isPage = (mention: string): boolean =>
    ['SPEC.md', 'AGENTS.md'].includes(mention) ||
    ['.', folder, packageFolder].some((base) => resolves(mention, base));
  // A lecture links to screens of the studio, and its own parser checks those.
  const isPlayed = (target: string): boolean => path.includes('lectures') && target.startsWith('/');
  const isAdr = (number: string): boolean =>
    pages.keys().some((page) => page.startsWith(`docs/internals/adr/${number.padStart(4, '0')}-`));

  return text.split('\n').flatMap((line, index) => {
    if (!pages.has(path) && !mayRefer.test(line)) return [];
    const all = (pattern: RegExp): string[] => line.match(pattern) ?? [];
    const missing = new Set([
      ...(pages.has(path) ? all(link) : []).filter(
        (each) => !isPlayed(each) && !resolves(each, folder),
      ),
      ...all(pageMention).filter((each) => !isPage(each)),
      ...all(quotedPath).filter((each) => !buildOutput.test(each) && !exists(each)),
      ...all(adrNumber)
        .filter((each) => !isAdr(each))
        .map((each) => `ADR ${each}`),
    ]);
    return [...missing].map((reference) => `${path}:${index + 1}: ${reference} leads nowhere`);
  });
}
