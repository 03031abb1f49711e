// docs/reference/errors.md has one heading for each problem slug, with its status and cause, and then what to
// do.

const STATUS = /^\s*\*\*\d{3}\*\* \S/u;
const REMEDY = '**What to do**';

/** Headings `## slug` of the page with the text below each. */
function documentedProblems(page: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const part of page.split(/^## /mu).slice(1)) {
    const [heading = '', ...body] = part.split('\n');
    found.set(heading.trim().replaceAll('`', ''), body.join('\n'));
  }
  return found;
}

export function errorDocProblems(page: string, slugs: readonly string[]): string[] {
  const documented = documentedProblems(page);
  const known = new Set(slugs);
  const problems: string[] = [];
  for (const slug of known) {
    const body = documented.get(slug);
    if (body === undefined) problems.push(`docs/reference/errors.md has no heading for ${slug}`);
    else {
      if (!STATUS.test(body))
        problems.push(
          `docs/reference/errors.md: ${slug} does not begin with its status, such as **404**`,
        );
      if (!body.includes(REMEDY))
        problems.push(`docs/reference/errors.md: ${slug} lacks ${REMEDY}`);
    }
  }
  for (const slug of documented.keys()) {
    if (!known.has(slug))
      problems.push(`docs/reference/errors.md explains ${slug}, which no code uses`);
  }
  return problems;
}
