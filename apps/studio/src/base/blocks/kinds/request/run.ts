/** The block *HTTP request*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill, fillNeeded } from '../../code/fill.ts';
import { headersOf } from '../../code/headers-of.ts';
import { inHeader, inTextOfBody, inUrl } from '../../code/in-request.ts';
import { send } from '../../code/send.ts';
import { readPages } from './run-pages.ts';

// Fills the fields into the request, and sends it. The result is the body of the response.
export async function playRequest(form: FormOf<'request'>, scope: Scope): Promise<unknown> {
  const url = String(await fillNeeded(form.url, { ...scope, isInUrl: true }, inUrl));
  if (form.pages === undefined) return sendForm(url, form, scope);
  return readPages(form.pages, url, scope, (pageUrl, own) => sendForm(pageUrl, form, own));
}

async function sendForm(url: string, form: FormOf<'request'>, scope: Scope): Promise<unknown> {
  const headers = headersOf(await fill(form.headers, scope, inHeader));
  const encode = '$text' in Object(form.body) ? inTextOfBody(headers) : undefined;
  const body = await fill(form.body, scope, encode);
  return send(url, form.method, headers, body, scope.cloud, scope.sender);
}
