/** The block *Respond*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill } from '../../code/fill.ts';
import { inHeader, inTextOfBody } from '../../code/in-request.ts';

// The endpoint sends this when the run has ended.
export async function playRespond(form: FormOf<'respond'>, scope: Scope) {
  const rows = Object.entries((await fill(form.headers, scope, inHeader)) ?? {});
  const headers = Object.fromEntries(rows.map(([name, value]) => [name, String(value)]));
  const encode = '$text' in Object(form.body) ? inTextOfBody(new Headers(headers)) : undefined;
  const body = await fill(form.body, scope, encode);
  const type = new Headers(headers).get('content-type');
  const isJson = type === null || (/json/iu.test(type) && !/ndjson|jsonl/iu.test(type));
  if (!isJson || (typeof body !== 'string' && body !== null))
    return { statusCode: form.status, headers, body };
  // The endpoint would send a text as it is, and nothing for null.
  const typed = type === null ? { ...headers, 'content-type': 'application/json' } : headers;
  return { statusCode: form.status, headers: typed, body: JSON.stringify(body) };
}
