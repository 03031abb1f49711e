import { expect, test } from 'vitest';
import { renderPage } from './render-page.ts';

const CLOUD = '/docs/cloud.md';

const render = (text: string) =>
  renderPage('docs/adr/README.md', text, {
    hasPage: (file) => ['docs/cloud.md', 'docs/adr/README.md'].includes(file),
    pictureUrl: (file) => (file === 'docs/images/a.png' ? '/assets/a-1.png' : undefined),
    hrefOf: (page) => `/s/team/manual/${page}`,
  });

test('links lead to pages and headings of the manual, and source files are only named', () => {
  const { html } = render(
    `[a](${CLOUD}#get) [b](#why) [c](../../x.ts) [d](https://example.org) ![e](../images/a.png) <b>`,
  );
  expect(html).toBe(
    '<p><a href="/s/team/manual/cloud#get">a</a> <a href="/s/team/manual/adr/README#why">b</a> ' +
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
