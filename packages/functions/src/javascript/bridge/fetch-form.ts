/**
 * `FormData`, and its encoding as `multipart/form-data`.
 */
import { toBase64 } from './base64.ts';
import {
  Blob,
  bytesOfContent,
  type Content,
  contentOf,
  File,
  joinContents,
  textOfContent,
} from './fetch-blob.ts';
import { label } from './web-support.ts';

type Field = [name: string, value: string | File];

const { URLSearchParams } = globalThis;
const decodeBase64 = globalThis.atob.bind(globalThis);

function fieldOf(input: unknown, value: unknown, fileName: unknown): Field {
  const name = String(input).toWellFormed();
  if (!(value instanceof Blob)) return [name, String(value).toWellFormed()];
  if (value instanceof File && fileName === undefined) return [name, value];
  return [name, new File([value], fileName ?? 'blob', { type: value.type })];
}

export class FormData {
  #fields: Field[] = [];

  append(name: unknown, value: unknown, fileName?: unknown): void {
    this.#fields.push(fieldOf(name, value, fileName));
  }

  set(name: unknown, value: unknown, fileName?: unknown): void {
    const field = fieldOf(name, value, fileName);
    const first = this.#fields.findIndex(([known]) => known === field[0]);
    this.delete(name);
    this.#fields.splice(first === -1 ? this.#fields.length : first, 0, field);
  }

  delete(name: unknown): void {
    this.#fields = this.#fields.filter(([known]) => known !== String(name));
  }

  get(name: unknown): Field[1] | null {
    return this.getAll(name)[0] ?? null;
  }

  getAll(name: unknown): Field[1][] {
    return this.#fields.flatMap(([known, value]) => (known === String(name) ? [value] : []));
  }

  has(name: unknown): boolean {
    return this.get(name) !== null;
  }

  forEach(visit: (value: Field[1], name: string, all: FormData) => void, self?: unknown): void {
    for (const [name, value] of this) visit.call(self, value, name, this);
  }

  *entries(): Generator<Field> {
    for (const [name, value] of this.#fields) yield [name, value];
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name;
  }

  *values(): Generator<Field[1]> {
    for (const [, value] of this) yield value;
  }

  [Symbol.iterator](): Generator<Field> {
    return this.entries();
  }
}

label(FormData, 'FormData');

const withCrLf = (text: string): string => text.replaceAll(/\r\n?|\n/gu, '\r\n');
const quoted = (text: string): string => `"${text.replaceAll(/["\n\r]/gu, encodeURIComponent)}"`;
const unquoted = (text: string): string => text.replaceAll(/%(?:22|0A|0D)/gu, decodeURIComponent);

/** A string with one character for each byte. */
const searchable = (bytes: Uint8Array): string => decodeBase64(toBase64(bytes));

function partOf([name, value]: Field): Content {
  const head = `Content-Disposition: form-data; name=${quoted(withCrLf(name))}`;
  if (typeof value === 'string') return `${head}\r\n\r\n${withCrLf(value)}`;
  const type = value.type === '' ? 'application/octet-stream' : value.type;
  const file = `; filename=${quoted(value.name)}\r\nContent-Type: ${type}\r\n\r\n`;
  return joinContents([head + file, contentOf(value)]);
}

/** The boundary is not random, so that a new attempt makes the same request. */
export function encodeForm(form: FormData): { readonly content: Content; readonly type: string } {
  const parts = Array.from(form, partOf);
  const boundaryOf = (number: number): string => `----stormglass-form-${String(number)}-`;
  const taken = new Set(
    parts.flatMap((part) => {
      const text = typeof part === 'string' ? part : searchable(part);
      return text.match(/----stormglass-form-\d+(?=-)/gu)?.map((found) => `${found}-`) ?? [];
    }),
  );
  let number = 0;
  while (taken.has(boundaryOf(number))) number += 1;
  const boundary = boundaryOf(number);
  return {
    content: joinContents([
      ...parts.flatMap((part) => [`--${boundary}\r\n`, part, '\r\n']),
      `--${boundary}--\r\n`,
    ]),
    type: `multipart/form-data; boundary=${boundary}`,
  };
}

function parameterOf(header: string, name: string): string | undefined {
  const found = new RegExp(`;\\s*${name}=(?:"([^"]*)"|([^\\s;]+))`, 'iu').exec(header);
  return found?.[1] ?? found?.[2];
}

function addPart(form: FormData, head: string, body: Uint8Array): void {
  const disposition = /^content-disposition:.*$/imu.exec(head)?.[0] ?? '';
  const name = parameterOf(disposition, 'name');
  const fileName = parameterOf(disposition, 'filename');
  if (name === undefined) throw new TypeError('A part of the form has no name.');
  const type = /^content-type:\s*(.*)$/imu.exec(head)?.[1] ?? 'text/plain';
  form.append(
    unquoted(name),
    fileName === undefined ? textOfContent(body) : new File([body], unquoted(fileName), { type }),
  );
}

export function decodeForm(content: Content, type: string): FormData {
  const form = new FormData();
  if (/^application\/x-www-form-urlencoded\b/iu.test(type)) {
    for (const [name, value] of new URLSearchParams(textOfContent(content)))
      form.append(name, value);
    return form;
  }
  const boundary = /^multipart\/form-data\b/iu.test(type) && parameterOf(type, 'boundary');
  if (typeof boundary !== 'string') throw new TypeError('The Content-Type is not a form type.');
  const bytes = bytesOfContent(content);
  const text = searchable(bytes);
  const delimiter = `--${boundary}`;
  let start = text.indexOf(delimiter);
  while (start === -1 || !text.startsWith('--', start + delimiter.length)) {
    const headEnd = text.indexOf('\r\n\r\n', start);
    const end = text.indexOf(`\r\n${delimiter}`, headEnd);
    if (start === -1 || headEnd === -1 || end === -1) throw new TypeError('The form is malformed.');
    addPart(form, textOfContent(bytes.subarray(start, headEnd)), bytes.subarray(headEnd + 4, end));
    start = end + 2;
  }
  return form;
}
