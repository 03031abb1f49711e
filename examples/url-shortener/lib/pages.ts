import { type Html, html } from './html.ts';
import type { CountedLink } from './links.ts';
import { homeOf, type HttpRequest, wantsPage } from './request.ts';

const STYLE = html`<style>
  :root {
    color-scheme: light dark;
    --page: light-dark(#f6f7f9, #10161d);
    --card: light-dark(#fff, #1a232d);
    --ink: light-dark(#16202a, #e8edf2);
    --quiet: light-dark(#55626f, #a3afbb);
    --line: light-dark(#dde2e7, #313d4a);
    --accent: light-dark(#0a6176, #6fcfe1);
    --danger: light-dark(#b3261e, #ff9d92);
  }
  * {
    box-sizing: border-box;
  }
  body {
    margin: 0;
    background: var(--page);
    color: var(--ink);
    font:
      1rem/1.5 system-ui,
      sans-serif;
  }
  main {
    max-width: 44rem;
    margin: 0 auto;
    padding: 3rem 1rem;
    overflow-wrap: anywhere;
  }
  h1 {
    margin: 0 0 1.5rem;
    font-size: 1.75rem;
    line-height: 1.2;
  }
  h2 {
    margin: 2.5rem 0 0.75rem;
    font-size: 1.125rem;
  }
  a {
    color: var(--accent);
  }
  :focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  form,
  ul,
  dl {
    margin: 0;
    padding: 1rem;
    border: 1px solid var(--line);
    border-radius: 0.75rem;
  }
  form,
  ul,
  dl {
    background: var(--card);
  }
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 0.75rem;
  }
  label {
    display: grid;
    flex: 1 1 auto;
    gap: 0.25rem;
    font-size: 0.875rem;
    font-weight: 600;
  }
  label:first-child {
    flex: 99 1 16rem;
  }
  input,
  select,
  button {
    height: 2.75rem;
    padding: 0 0.75rem;
    border-radius: 0.5rem;
  }
  input,
  select,
  button {
    font:
      1rem system-ui,
      sans-serif;
  }
  input,
  select {
    width: 100%;
    border: 1px solid var(--quiet);
    background: var(--card);
    color: inherit;
  }
  button {
    flex: 1 1 auto;
    border: 0;
    background: var(--accent);
    color: var(--card);
    font-weight: 600;
  }
  #mistake {
    flex-basis: 100%;
    margin: 0;
    color: var(--danger);
  }
  ul {
    padding-block: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 1fr auto;
    column-gap: 1rem;
    padding: 0.75rem 0;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > :first-child,
  .short {
    font-weight: 600;
  }
  li > span,
  dt,
  .quiet {
    color: var(--quiet);
    font-size: 0.875rem;
  }
  li > span {
    grid-column: 1 / -1;
  }
  dd {
    margin: 0 0 1rem;
  }
  dd:last-child {
    margin: 0;
  }
  .short {
    font-size: 1.25rem;
  }
</style>`;

function page(statusCode: number, title: string, content: Html) {
  const { text } = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title}</title>
        <link rel="icon" href="data:," />
        ${STYLE}
      </head>
      <body>
        <main>
          <h1>${title}</h1>
          ${content}
        </main>
      </body>
    </html>`;
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'; img-src data:",
    'cache-control': 'no-store',
  };
  return { statusCode, headers, body: text };
}

const clicksOf = ({ clicks }: CountedLink) => `${clicks} ${clicks === 1 ? 'click' : 'clicks'}`;

const timeOf = (iso: string) =>
  html`<time datetime="${iso}">${iso.slice(0, 16).replace('T', ' ')} UTC</time>`;

const LIFETIMES = { Never: '', 'In a minute': 60, 'In a day': 86_400, 'In 30 days': 2_592_000 };

interface Form {
  url?: unknown;
  expiresIn?: unknown;
  error?: string;
}

function formOf(home: string, { url, expiresIn, error }: Form) {
  const options = Object.entries(LIFETIMES).map(
    ([name, seconds]) =>
      html`<option value="${seconds}" ${String(seconds) === expiresIn && 'selected'}>
        ${name}
      </option>`,
  );
  const marks = error !== undefined && html`aria-invalid="true" aria-describedby="mistake"`;
  return html`<form method="post" action="${home}/links">
    <label>
      Long address
      <input name="url" type="url" required placeholder="https://…" value="${url}" ${marks} />
    </label>
    <label
      >Expires
      <select name="expiresIn">
        ${options}
      </select></label
    >
    <button>Shorten</button>
    ${error !== undefined && html`<p id="mistake" role="alert">${error}</p>`}
  </form>`;
}

const itemOf = (home: string, link: CountedLink) =>
  html`<li>
    <a href="${home}/${link.code}">/${link.code}</a>
    <a href="${home}/links/${link.code}" aria-label="${clicksOf(link)} on ${link.code}"
      >${clicksOf(link)}</a
    >
    <span>${link.url}${link.expiresAt && html` · until ${timeOf(link.expiresAt)}`}</span>
  </li>`;

export function homePage(request: HttpRequest, links: CountedLink[]) {
  const home = homeOf(request);
  const list =
    links.length === 0
      ? html`<p class="quiet">None yet.</p>`
      : html`<ul>
          ${links.map((link) => itemOf(home, link))}
        </ul>`;
  return page(
    200,
    'Shorten a link',
    html`${formOf(home, {})}
      <h2>Newest links</h2>
      ${list}`,
  );
}

export function linkPage(request: HttpRequest, link: CountedLink) {
  const home = homeOf(request);
  return page(
    200,
    'Your short link',
    html`<dl>
        <dt>Short link</dt>
        <dd><a class="short" href="${home}/${link.code}">${home}/${link.code}</a></dd>
        <dt>Leads to</dt>
        <dd>${link.url}</dd>
        <dt>Used</dt>
        <dd>${clicksOf(link)}</dd>
        <dt>Expires</dt>
        <dd>${link.expiresAt === undefined ? 'Never' : timeOf(link.expiresAt)}</dd>
      </dl>
      <p><a href="${home}/">Shorten another</a></p>`,
  );
}

/** A browser gets its form back with what was typed, and a program gets JSON. */
export const refusal = (request: HttpRequest, form: Form) =>
  wantsPage(request)
    ? page(400, 'Shorten a link', formOf(homeOf(request), form))
    : { statusCode: 400, body: { error: form.error } };

export function notFound(request: HttpRequest) {
  const error = 'It has expired, or never existed.';
  if (!wantsPage(request)) return { statusCode: 404, body: { error } };
  const home = homeOf(request);
  return page(404, 'No such link', html`<p>${error} <a href="${home}/">Shorten a link</a></p>`);
}
