/**
 * The pages that a wait's link shows to a browser. They have no script and load nothing. Whoever opens them
 * is anonymous, so they name no DAG, node or key.
 */
import { createHash } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { isRecord, type LateResume } from '@stormglass/control';
import type { AskedValue, WaitAnswers } from '@stormglass/core';
import { escapeHtml } from '../../http/escape-html.ts';
import { fieldOf, NOTE_FIELD } from './read-answer.ts';

export interface Page {
  readonly title: string;
  /** HTML, before and after the title. */
  readonly lead: string;
  readonly body: string;
}

export interface Question {
  readonly prompt: string | undefined;
  readonly question?: unknown;
  /** In ISO 8601; absent until the wait has begun. */
  readonly until?: string | undefined;
  readonly answers: WaitAnswers;
}

/** The colours are the studio's. */
const STYLE = `
:root{color-scheme:light dark;--page:#fff;--ink:#16202a;--dim:#5f6c79;--line:#e2e6ea;--edge:#87929e;
--go:#0b6a80;--on-go:#fff;--good:#1d6b47;--warn:#7a5200;--bad:#b3261e;--soft:#f3f5f7;--good-soft:#e7f5ed}
@media(prefers-color-scheme:dark){:root{--page:#151c24;--ink:#e8edf2;--dim:#8f9ba8;--line:#26303b;
--edge:#6d7a88;--go:#5cc4d8;--on-go:#06222a;--good:#74d3a2;--warn:#f0c062;--bad:#ff9d92;--soft:#1e2731;
--good-soft:#1d2f2f}}
*{box-sizing:border-box;margin:0}
body{background:var(--page);color:var(--ink);overflow-wrap:anywhere;
font:1rem/1.5 system-ui,-apple-system,'Segoe UI',Roboto,sans-serif}
main{display:flex;flex-direction:column;gap:20px;max-width:34rem;margin:auto;padding:48px 24px 28px}
form{display:flex;flex-direction:column;gap:20px;flex:1}
@media(max-width:480px){main{min-height:100svh}}
h1{font-size:1.625rem;line-height:1.3;letter-spacing:-.02em;white-space:pre-wrap}
h1.long{font-size:1.125rem;line-height:1.45;letter-spacing:0;font-weight:600}
h2{font-size:1.375rem;line-height:1.4}
svg{flex:none;width:1.15em;height:1.15em;fill:none;stroke:currentColor;stroke-width:1.7;
stroke-linecap:round;stroke-linejoin:round}
.lead{display:flex;align-items:center;gap:8px;font-size:.875rem;margin-bottom:-6px}
.good{color:var(--good)}.warn{color:var(--warn)}.bad{color:var(--bad)}.dim,dt{color:var(--dim)}
dl{border-top:1px solid var(--line)}
dl div{display:flex;flex-wrap:wrap;justify-content:space-between;gap:0 24px;padding:11px 0;
border-bottom:1px solid var(--line)}
dd,.text{white-space:pre-wrap}dd{font-weight:700}dd.long{font-weight:400;width:100%}
label,legend{font-size:.875rem;padding:0}fieldset{border:0;padding:0;min-width:0}
fieldset label{display:inline-flex;align-items:center;gap:8px;min-height:44px;margin-right:24px;
font-size:1rem}
input:not([type=radio]),textarea{display:block;width:100%;margin-top:6px;padding:10px;font:inherit;
font-size:1rem;color:inherit;background:none;border:1px solid var(--edge);border-radius:6px}
textarea{resize:vertical}input{accent-color:var(--go)}
.buttons{display:grid;gap:12px;margin-top:auto}.buttons p{font-size:.8125rem;text-align:center}
button{display:flex;align-items:center;justify-content:center;gap:8px;min-height:56px;font:inherit;
font-size:1.125rem;font-weight:700;color:inherit;background:none;border:1px solid var(--edge);
border-radius:8px;cursor:pointer}
button.go{background:var(--go);border-color:var(--go);color:var(--on-go)}
:focus-visible{outline:2px solid var(--go);outline-offset:2px}
.box{padding:20px;border-radius:10px;background:var(--soft)}.box.saved{background:var(--good-soft)}`;

const POLICY =
  `default-src 'none'; style-src 'sha256-${createHash('sha256').update(STYLE).digest('base64')}'; ` +
  "form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

const ICONS = {
  time: 'M6 3h12M6 21h12M7 3c0 6 5 6 5 9s-5 3-5 9M17 3c0 6-5 6-5 9s5 3 5 9',
  yes: 'M4 13l5 5L20 7',
  no: 'M6 6l12 12M18 6L6 18',
};

const DEFAULT_TITLE = 'Your answer is needed';
const LONG_TITLE = 120;
const LONG_VALUE = 40;
const ROWS_MAX = 200;
const TEXT_LENGTH_MAX = 20_000;
const FAR_MS = 180 * 24 * 3_600_000;

const icon = (name: keyof typeof ICONS): string =>
  `<svg viewBox="0 0 24 24" aria-hidden="true"><path d="${ICONS[name]}"/></svg>`;

const leadOf = (tone: string, name: keyof typeof ICONS, text: string): string =>
  `<p class="lead ${tone}">${icon(name)}${escapeHtml(text)}</p>`;

/** `Fri 1 Jan, 16:17 UTC`, with the year if the time is far off. */
function timeText(iso: string, nowMs: number): string {
  const [weekday = '', day, month, year, time = ''] = new Date(iso).toUTCString().split(' ');
  const far = Math.abs(Date.parse(iso) - nowMs) > FAR_MS ? ` ${year}` : '';
  return `${weekday.slice(0, 3)} ${Number(day)} ${month}${far}, ${time.slice(0, 5)} UTC`;
}

const isPlain = (value: unknown): boolean => typeof value !== 'object' || value === null;

function textOf(value: unknown): string {
  const text = Array.isArray(value) ? value.map(String).join(', ') : String(value);
  const left = text.length - TEXT_LENGTH_MAX;
  return left > 0 ? `${text.slice(0, TEXT_LENGTH_MAX)}… (${left} more characters)` : text;
}

/** A nested value has a row for each of its parts. The items of a list count from 1. */
function* rowsOf(value: unknown, name: string): Generator<readonly [string, string], undefined> {
  if (isPlain(value) || (Array.isArray(value) && value.every(isPlain))) yield [name, textOf(value)];
  else if (Array.isArray(value))
    for (const [index, item] of value.entries()) yield* rowsOf(item, `${name} ${index + 1}`.trim());
  else if (isRecord(value) && name !== '' && Object.keys(value).length === 0) yield [name, ''];
  else if (isRecord(value))
    for (const [member, part] of Object.entries(value))
      yield* rowsOf(part, name === '' ? member : `${name} › ${member}`);
}

function questionHtml(question: unknown): string {
  const rows = rowsOf(question ?? {}, '')
    .take(ROWS_MAX + 1)
    .toArray();
  const [first, second] = rows;
  if (first === undefined) return '';
  if (first[0] === '' && second === undefined)
    return `<p class="text" dir="auto">${escapeHtml(first[1])}</p>`;
  const shown = rows.slice(0, ROWS_MAX).map(([name, text]) => {
    const long = text.length > LONG_VALUE ? ' class="long"' : '';
    return `<div><dt>${escapeHtml(textOf(name))}</dt><dd dir="auto"${long}>${escapeHtml(text)}</dd></div>`;
  });
  const more =
    rows.length > ROWS_MAX ? `<p class="warn">Only the first ${ROWS_MAX} rows are shown.</p>` : '';
  return `<dl>${shown.join('')}</dl>${more}`;
}

const OPTIONAL = ' <span class="dim">(optional)</span>';

function fieldHtml({ path, kind, choices }: AskedValue, index: number): string {
  const name = `name="${escapeHtml(fieldOf(path))}"`;
  const isNote = kind === 'any' && fieldOf(path) === NOTE_FIELD;
  const label = escapeHtml(isNote ? 'A note' : path.join(' ') || 'Your answer');
  if (kind === 'any')
    return `<label>${label}${path.length > 0 ? OPTIONAL : ''}<textarea ${name} rows="3"></textarea></label>`;
  if (kind === 'number')
    return `<label>${label}<input ${name} type="number" step="any" required></label>`;
  if (kind === 'boolean') {
    const option = (value: boolean): string =>
      `<label><input ${name} type="radio" value="${value}" required>${value ? 'Yes' : 'No'}</label>`;
    return `<fieldset><legend>${label}</legend>${option(true)}${option(false)}</fieldset>`;
  }
  const options = choices.map((choice) => `<option value="${escapeHtml(choice)}">`).join('');
  const such =
    choices.length > 0
      ? ` <span class="dim">(such as ${escapeHtml(choices.join(', '))})</span>`
      : '';
  return (
    `<label>${label}${such}<input ${name} list="choices${index}" autocapitalize="none" required></label>` +
    `<datalist id="choices${index}">${options}</datalist>`
  );
}

function buttonsHtml({ declared, yesNo }: WaitAnswers): string | undefined {
  if (Array.isArray(declared))
    return declared
      .map(escapeHtml)
      .map((one) => `<button name="choice" value="${one}" dir="auto">${one}</button>`)
      .join('');
  const name = `name="${escapeHtml(fieldOf(yesNo?.path ?? []))}"`;
  return (
    yesNo &&
    `<button class="go" ${name} value="true">${icon('yes')}Yes</button>` +
      `<button ${name} value="false">${icon('no')}No</button>`
  );
}

function formHtml(answers: WaitAnswers): string {
  const { asked } = answers;
  const free = (...path: string[]): AskedValue => ({ path, kind: 'any', choices: [] });
  const hasNote = asked.some(({ path }) => (path[0] ?? NOTE_FIELD) === NOTE_FIELD);
  const others = [
    ...asked.filter(({ kind }) => kind === 'any'),
    ...(hasNote ? [] : [free(NOTE_FIELD)]),
  ];
  const own = buttonsHtml(answers);
  const fields = own === undefined ? (asked.length > 0 ? asked : [free()]) : others;
  const buttons = own ?? '<button class="go">Send</button>';
  return (
    `<form method="post">${fields.map(fieldHtml).join('')}<div class="buttons">${buttons}` +
    `<p class="dim">The first answer counts, and cannot be changed.</p></div></form>`
  );
}

const boxHtml = (heading: string, text: string, isSaved = false): string =>
  `<div class="box${isSaved ? ' saved' : ''}"><h2${isSaved ? ' class="good"' : ''}>${heading}</h2>` +
  `<p>${escapeHtml(text)}</p></div>`;

/** @param refusal why the answer that has just come is not saved */
export function questionPage(asking: Question, nowMs: number, refusal?: string): Page {
  const { prompt = DEFAULT_TITLE, question, until, answers } = asking;
  const lead =
    until === undefined
      ? 'The details are not ready yet. An answer is kept until they are.'
      : `Please answer by ${timeText(until, nowMs)}`;
  const alert =
    refusal === undefined
      ? ''
      : `<p class="bad" role="alert">Nothing is saved. ${escapeHtml(refusal)}</p>`;
  return {
    title: prompt,
    lead: leadOf('warn', 'time', lead),
    body: alert + questionHtml(question) + formHtml(answers),
  };
}

/** @param isYes absent unless the page has offered Yes and No */
export function savedPage(
  prompt: string | undefined,
  isYes: boolean | undefined,
  nowMs: number,
): Page {
  const heading =
    isYes === undefined ? 'Thank you for the answer.' : `The answer is ${isYes ? 'Yes' : 'No'}.`;
  return {
    title: prompt ?? '',
    lead: leadOf('good', 'yes', `Answered on ${timeText(new Date(nowMs).toISOString(), nowMs)}`),
    body: boxHtml(heading, 'It is saved. You can close this page.', true),
  };
}

const ANSWERED = [
  'Answered',
  'This has already been answered.',
  'The first answer counts.',
] as const;
const ENDS = {
  request: ANSWERED,
  link: ANSWERED,
  timeout: ['Expired', 'The time to answer is over.', 'No answer came in time.'],
  cancellation: ['Cancelled', 'This was cancelled.', 'No answer is needed any more.'],
  unknown: ['', 'This is closed.', 'It no longer accepts answers.'],
} as const;

/** @param isLate an answer has just come, and does not count */
export function endedPage(
  prompt: string | undefined,
  { endedBy, endedAt }: LateResume,
  isLate: boolean,
  nowMs: number,
): Page {
  const [verb, heading, text] = ENDS[endedBy ?? 'unknown'];
  const mark = verb === 'Answered' ? 'yes' : 'no';
  return {
    title: prompt ?? '',
    lead:
      endedAt === undefined ? '' : leadOf('dim', mark, `${verb} on ${timeText(endedAt, nowMs)}`),
    body: boxHtml(heading, isLate ? `${text} What you just sent changed nothing.` : text),
  };
}

export const noticePage = (heading: string, text: string): Page => ({
  title: '',
  lead: '',
  body: boxHtml(heading, text),
});

/** Java's own client lists HTML first, in a header that no browser sends. */
export function wantsPage({ req: { headers } }: ServerResponse): boolean {
  const { accept = '' } = headers;
  const first = /text\/html(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))|application\/json/iu.exec(accept)?.[0];
  return first?.toLowerCase() === 'text/html' && !accept.includes('*; q=.2');
}

export function respondWithPage(response: ServerResponse, status: number, page: Page): void {
  if (response.headersSent) return;
  const title = escapeHtml(page.title);
  const long = page.title.length > LONG_TITLE ? ' class="long"' : '';
  const html =
    '<!doctype html><html lang="en"><meta charset="utf-8">' +
    '<meta name="viewport" content="width=device-width, initial-scale=1">' +
    `<title>${title || 'Your answer'}</title><style>${STYLE}</style>` +
    `<main>${page.lead}${title && `<h1 dir="auto"${long}>${title}</h1>`}${page.body}</main></html>`;
  response
    .writeHead(status, {
      'content-type': 'text/html; charset=utf-8',
      'content-length': Buffer.byteLength(html),
      'content-security-policy': POLICY,
      // The address is the secret.
      'referrer-policy': 'no-referrer',
      'x-robots-tag': 'noindex',
      'x-content-type-options': 'nosniff',
    })
    .end(html);
}
