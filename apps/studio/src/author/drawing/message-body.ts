/** The ways in which a request or a response can have its body. Its `Content-Type` says which. Pure. */
import {
  type Chip,
  EMPTY,
  type FormValue,
  type Row,
  rowsValue,
} from '../../base/document/form-values.ts';
import { laidOut, layoutOf, rowsOf } from './row-edits.ts';

export interface Message {
  readonly headers?: FormValue | undefined;
  readonly body?: FormValue | undefined;
}

export const BODY_KINDS = [
  { id: 'json', title: 'JSON', hint: 'An object with a row for each value' },
  { id: 'list', title: 'JSON list' },
  { id: 'one', title: 'JSON value', hint: 'One field or value as the whole body' },
  { id: 'form', title: 'Form', hint: 'application/x-www-form-urlencoded' },
  { id: 'multipart', title: 'Form in parts', hint: 'multipart/form-data' },
  { id: 'text', title: 'Text', hint: 'Plain, HTML or XML, as its Content-Type says' },
  { id: 'none', title: 'None' },
] as const;

export type BodyKind = (typeof BODY_KINDS)[number]['id'];

const TYPES: Readonly<Partial<Record<BodyKind, string>>> = {
  form: 'application/x-www-form-urlencoded',
  multipart: 'multipart/form-data',
  text: 'text/plain; charset=utf-8',
};

const isType = ([name]: Row): boolean => name.toLowerCase() === 'content-type';

export function bodyKindOf({ headers, body }: Message): BodyKind {
  if (body === undefined) return 'none';
  const [named, layout] = [rowsOf(headers).find(isType)?.[1], layoutOf(body)];
  const type = typeof named === 'string' ? named : 'json';
  if (/json/iu.test(type) && !/ndjson|jsonl/iu.test(type))
    return layout === 'rows' ? 'json' : layout;
  if (layout === 'one') return 'text';
  return /multipart/iu.test(type) ? 'multipart' : 'form';
}

export const headersValue = (rows: readonly Row[]): FormValue | undefined =>
  rows.length === 0 ? undefined : rowsValue(rows);

export function withBodyKind(
  message: Message,
  kind: BodyKind,
  nameOf: (chip: Chip) => string,
): Message {
  const isJson = (one: BodyKind) => ['json', 'list', 'one'].includes(one);
  const [rows, type, body] = [rowsOf(message.headers), TYPES[kind], message.body ?? EMPTY];
  const others =
    isJson(kind) && isJson(bodyKindOf(message)) ? rows : rows.filter((row) => !isType(row));
  const headers = headersValue(type === undefined ? others : [...others, ['Content-Type', type]]);
  if (kind === 'none') return { headers, body: undefined };
  if (kind === 'list') return { headers, body: laidOut(body, 'list', nameOf) };
  if (kind === 'one' || kind === 'text') return { headers, body: laidOut(body, 'one', nameOf) };
  return { headers, body: body === EMPTY ? {} : laidOut(body, 'rows', nameOf) };
}
