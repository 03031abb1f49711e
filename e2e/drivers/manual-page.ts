/** Reads a page of the manual, so that tests run the examples that readers see. */
import { readFileSync } from 'node:fs';

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

export interface Section {
  readonly heading: string;
  readonly text: string;
  readonly blocks: readonly CodeBlock[];
}

/** The folder is named, so that a change to a page reruns the tests that read the manual. */
const MANUAL = new URL('../../docs/', import.meta.url);
const HEADING = /^#+ /mu;
const FENCED = /^```(?<language>\w*)\n(?<code>.*?)\n```$/gmsu;

/** The sections of `docs/<name>.md` in their order. Each ends at the next heading of any level. */
export function sectionsOf(name: string): readonly Section[] {
  const page = readFileSync(new URL(`${name}.md`, MANUAL), 'utf8');
  return page
    .split(HEADING)
    .slice(1)
    .map((text) => ({
      heading: text.slice(0, text.indexOf('\n')),
      text,
      blocks: [...text.matchAll(FENCED)].map(({ groups }) => ({
        language: groups?.['language'] ?? '',
        code: groups?.['code'] ?? '',
      })),
    }));
}

/** The one section whose heading contains `words`. */
export function sectionOf(name: string, words: string): Section {
  const [found, ...others] = sectionsOf(name).filter(({ heading }) => heading.includes(words));
  if (found === undefined || others.length > 0)
    throw new Error(`The page ${name} must have exactly one heading with "${words}".`);
  return found;
}
