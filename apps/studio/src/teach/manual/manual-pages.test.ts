import { describe, expect, test } from 'vitest';
import { ManualSearch } from './manual-search.ts';
import { fileOfPage } from './parse-page.ts';
import { renderPage } from './render-page.ts';

const CLOUD = '/docs/reference/cloud.md';

const render = (text: string) =>
  renderPage('docs/internals/adr/README.md', text, {
    hasPage: (file) => ['docs/reference/cloud.md', 'docs/internals/adr/README.md'].includes(file),
    pictureUrl: (file) => (file === 'docs/images/a.png' ? '/assets/a-1.png' : undefined),
    hrefOf: (page) => `/s/team/manual/${page}`,
  });

test('links lead to pages and headings of the manual, and source files are only named', () => {
  const { html } = render(
    `[a](${CLOUD}#get) [b](#why) [c](../../../x.ts) [d](https://example.org) ![e](../../images/a.png) <b>`,
  );
  expect(html).toBe(
    '<p><a href="/s/team/manual/reference/cloud#get">a</a> ' +
      '<a href="/s/team/manual/internals/adr/README#why">b</a> ' +
      '<span title="x.ts in the repository">c</span> <a href="https://example.org">d</a> ' +
      '<img src="/assets/a-1.png" alt="e"> &lt;b&gt;</p>\n',
  );
});

test('headings get the anchors that the pages link to', () => {
  expect(render('# Title\n\n## 8. With `cloud.get`')).toMatchObject({
    title: 'Title',
    sections: [{ id: '8-with-cloudget', title: '8. With cloud.get' }],
  });
});

describe('the search', () => {
  const pages = {
    tasks: `# Manual\n## Tasks\n\n| I want to | Read |\n|---|---|\n| keep staging apart | [Ships](/${fileOfPage('ships')}#harbours) |`,
    ships: `# Ships
Ships put cargo under a cloud. Many runs are too slow. Their data is in a dir.
## Harbours
Each has a pier.
## Deploys
A \`rollback\` takes the last one back.
## Paint
${'Nothing happens here. '.repeat(20)}Painters need staging, apart from *ladders*. ${'Then it dries. '.repeat(20)}
<!-- hidden -->`,
    names: `# Names
## \`cloud.put\`
It writes a key. Beyond a limit it throws \`too-many-runs\`.
## Settings
| Variable | Meaning |
|---|---|
| \`DATA_DIR\` | The folder |
## Mail
\`\`\`sh
# no heading
\`\`\``,
    'reference/glossary':
      '# Glossary\n| Term | Meaning |\n|---|---|\n| cargo hold, paint pot | a container |\n## Other words\n| You may say | Here |\n|---|---|\n| email, air post | mail |',
    'reference/errors': `# Errors\n## too-many-runs\nWait for [a tugboat](/${fileOfPage('ships')}#deploys).`,
    'results/keys': '# Keys\n## Mail\nWhy.',
  };
  const manual = new ManualSearch(
    new Map(Object.entries(pages).map(([page, text]) => [fileOfPage(page), text])),
  );
  const addresses = (query: string) => manual.search(query).hits.map(({ address }) => address);

  test.each([
    ['a name', 'cloud.put', 'names#cloudput'],
    ['a name as it is called', 'cloud.put(key)', 'names#cloudput'],
    ['a heading before a mention', 'too-many-runs', 'reference/errors#too-many-runs'],
    ['a name in words', 'too many runs', 'reference/errors#too-many-runs'],
    ['a setting', 'DATA_DIR', 'names#settings'],
    ['a setting as a flag', '--data-dir', 'names#settings'],
    ['a question', 'How do I roll back?', 'ships#deploys'],
    ['another form of a word', 'deployment', 'ships#deploys'],
    ['a task before a mention', 'staging apart', 'ships#harbours'],
    ['a synonym, and use before results', 'email', 'names#mail'],
    ['a synonym of two words', 'air post', 'names#mail'],
    ['a definition', 'what is a cargo hold', 'reference/glossary'],
    ['swapped letters', 'peir', 'ships#harbours'],
    ['a typo in a name', 'cloud.pur', 'names#cloudput'],
    ['a word that is being typed', 'harb', 'ships#harbours'],
    ['the first section of a page', 'under a cloud', 'ships'],
  ])('finds %s', (_kind, query, best) => {
    expect(addresses(query)[0]).toBe(best);
  });

  test.each(['kafka', 'what is a kafka', 'hidden', '', '([*', '__proto__'])(
    'finds nothing for "%s"',
    (query) => {
      expect(addresses(query)).toEqual([]);
    },
  );

  test('finds a section by the text of a link to it', () => {
    expect(addresses('tugboat')).toContain('ships#deploys');
  });

  test('names the words that it has corrected or left out', () => {
    expect(manual.search('kafka laders')).toMatchObject({
      hits: [{ address: 'ships#paint', pageTitle: 'Ships', heading: 'Paint' }],
      corrections: [{ typed: 'laders', meant: 'ladders' }],
      missing: ['kafka'],
    });
  });

  test('begins an excerpt at the sentence that matches, and marks the match', () => {
    const { text = '', matches = [] } = manual.search('ladder').hits[0]?.excerpt ?? {};
    expect(text).toMatch(/^Painters need staging, apart from ladders\. .{100,200} …$/u);
    expect(matches.map((match) => text.slice(...match))).toEqual(['ladders']);
  });
});
