/**
 * The OpenAPI document and the problem types as static pages: no script, nothing from elsewhere.
 */
import { posix } from 'node:path';
import { escapeHtml } from './escape-html.ts';
import type { OpenApiDocument } from './openapi-document.ts';

/** Escaped text in which `code` is marked up. */
const prose = (text: unknown): string =>
  escapeHtml(typeof text === 'string' ? text : '').replaceAll(
    /`(?<code>[^`]+)`/gu,
    '<code>$<code></code>',
  );

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const member = (value: unknown, ...path: readonly string[]): unknown => {
  let found = value;
  for (const name of path) {
    found = isObject(found) && Object.hasOwn(found, name) ? found[name] : undefined;
  }
  return found;
};

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const DEPTH_MAX = 5;
const VARIANTS_SHOWN_MAX = 4;

/** Renders a JSON Schema in TypeScript-like notation. */
function typeText(schema: unknown, depth = 0): string {
  const enumeration = member(schema, 'enum');
  if (Array.isArray(enumeration))
    return enumeration.map((value) => JSON.stringify(value)).join(' | ');
  const constant = member(schema, 'const');
  if (constant !== undefined) return JSON.stringify(constant);
  const variants = [...list(member(schema, 'anyOf')), ...list(member(schema, 'oneOf'))];
  if (variants.length > VARIANTS_SHOWN_MAX) return 'object';
  if (variants.length > 0) return variants.map((part) => typeText(part, depth)).join(' | ');
  const type = member(schema, 'type');
  if (type === 'array') return `${typeText(member(schema, 'items'), depth)}[]`;
  if (type === 'object') return objectText(schema, depth);
  return typeof type === 'string' ? type : 'any';
}

function objectText(schema: unknown, depth: number): string {
  const properties = Object.entries(member(schema, 'properties') ?? {});
  if (properties.length === 0) {
    return `{ [name]: ${typeText(member(schema, 'additionalProperties'), depth)} }`;
  }
  if (depth >= DEPTH_MAX) return 'object';
  const required = new Set(list(member(schema, 'required')));
  const indent = '  '.repeat(depth + 1);
  const lines = properties.map(
    ([name, part]) =>
      `${indent}${name}${required.has(name) ? '' : '?'}: ${typeText(part, depth + 1)}`,
  );
  return `{\n${lines.join('\n')}\n${'  '.repeat(depth)}}`;
}

const bodyOf = (content: unknown): string => {
  const schema = member(content, 'application/json', 'schema');
  return schema === undefined ? '' : `<pre>${escapeHtml(typeText(schema))}</pre>`;
};

function parametersHtml(operation: unknown): string {
  const rows = list(member(operation, 'parameters')).filter(
    (parameter) => member(parameter, 'in') !== 'path',
  );
  if (rows.length === 0) return '';
  const items = rows.map((parameter) => {
    const name = prose(member(parameter, 'name'));
    if (member(parameter, 'in') === 'header') {
      return `<li><code>${name}:</code> ${prose(member(parameter, 'description'))}</li>`;
    }
    const type = escapeHtml(typeText(member(parameter, 'schema')));
    return `<li><code>?${name}</code> ${type}</li>`;
  });
  return `<ul>${items.join('')}</ul>`;
}

function operationHtml(path: string, method: string, operation: unknown): string {
  const request = bodyOf(member(operation, 'requestBody', 'content'));
  const answers = Object.entries(member(operation, 'responses') ?? {}).map(
    ([status, answer]) =>
      `<dt class="s${status[0]}">${status}</dt><dd>${prose(member(answer, 'description'))}` +
      `${bodyOf(member(answer, 'content'))}</dd>`,
  );
  return (
    `<details><summary><b class="${method}">${method.toUpperCase()}</b> ` +
    `<code>${escapeHtml(path)}</code> <span>${prose(member(operation, 'summary'))}</span></summary>` +
    `<p>${prose(member(operation, 'description'))}</p>${parametersHtml(operation)}` +
    `${request === '' ? '' : `<h4>Body</h4>${request}`}<h4>Answers</h4><dl>${answers.join('')}</dl></details>`
  );
}

const STYLE = `
:root{color-scheme:light dark;--line:#8884;--soft:#8882}
body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}
h2{margin-top:2.5rem}summary{cursor:pointer;padding:.5rem 0}summary span{opacity:.75}
details{border-top:1px solid var(--line)}details[open]{padding-bottom:1rem}
code,pre{font-family:ui-monospace,monospace;font-size:.9em}
pre{background:var(--soft);padding:.75rem;border-radius:.5rem;overflow:auto}
dt{font-weight:600;float:left;clear:left;width:4.5rem}dd{margin:0 0 .5rem 4.5rem}
b{display:inline-block;min-width:4.5rem;font-size:.85em}
`;

const page = (title: string, html: string): string =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>${escapeHtml(title)}</title>` +
  `<meta name="viewport" content="width=device-width"><style>${STYLE}</style></head><body>` +
  `<main><h1>${escapeHtml(title)}</h1>${html}</main></body></html>`;

/** A refusal for somebody who has typed an address into a browser. */
export const refusalPage = (title: string, detail: string): string =>
  page(title, `<p>${escapeHtml(detail)}</p>`);

/** @param root the path of the server's root, for links */
export function docsPage(document: OpenApiDocument, root: string): string {
  const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, operation })),
  );
  const sections = Map.groupBy(operations, ({ operation }) => list(operation['tags'])[0]);
  const html = [...sections].map(
    ([tag, members]) =>
      `<h2>${prose(tag)}</h2>` +
      members.map(({ path, method, operation }) => operationHtml(path, method, operation)).join(''),
  );
  return page(
    'Stormglass API',
    `<p>${prose(document.info['description'])}</p>` +
      `<p>Machine-readable: <a href="${root}/openapi.json">/openapi.json</a>.</p>${html.join('')}`,
  );
}

const ERRORS_PAGE = 'docs/reference/errors.md';

/**
 * Renders one problem type from `manual`, the text of docs/reference/errors.md; `undefined` for an unknown
 * type.
 */
export function helpPage(manual: string, type: string, root: string): string | undefined {
  const sections = manual.split(/^## /mu).map((section) => section.trim().split(/(?:\r?\n){2}/u));
  const paragraphs = sections
    .slice(1)
    .find(([heading]) => heading === type)
    ?.slice(1);
  if (paragraphs === undefined) return undefined;
  const html = paragraphs.map((paragraph) => {
    const { label, text = paragraph } =
      /^\*\*(?<label>[^*]+)\*\*(?<text>.*)/su.exec(paragraph)?.groups ?? {};
    const plain = text.replaceAll(
      /\[(?<words>[^\]]+)\]\((?<file>[^)#]*)[^)]*\)/gu,
      (_link, words: string, file: string) =>
        `${words} in ${file === '' ? ERRORS_PAGE : posix.join(posix.dirname(ERRORS_PAGE), file)}`,
    );
    return `${label === undefined ? '' : `<h2>${prose(label)}</h2>`}<p>${prose(plain)}</p>`;
  });
  return page(type, `${html.join('')}<p><a href="${root}/docs">All operations of the API</a></p>`);
}
