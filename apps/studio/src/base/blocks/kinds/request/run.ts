/** The block *HTTP request*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill, fillNeeded } from '../../code/fill.ts';
import { headersOf } from '../../code/headers-of.ts';
import { inHeader, inTextOfBody, inUrl } from '../../code/in-request.ts';
import { deadlineAfter } from '../../code/pauses.ts';
import { send } from '../../code/send.ts';
import { readPages } from './run-pages.ts';

// Fills the fields into the request, and sends it. The result is the body of the response.
export async function playRequest(form: FormOf<'request'>, given: Scope): Promise<unknown> {
  const scope = { ...given, deadlineMs: given.deadlineMs ?? deadlineAfter(form.timeLimitMs) };
  if (form.pages === undefined) return (await send(await requestOf(form, scope), form, scope)).body;
  return readPages(form.pages, async (number, turn) => {
    // With one idempotency key for all pages, a service might answer each with the first.
    const { cloud } = scope;
    const invocation = { ...cloud.invocation, key: `${cloud.invocation.key}-page-${number}` };
    const own = { ...scope, cloud: { ...cloud, invocation } };
    const request = turn(await requestOf(form, own));
    return { request, answer: await send(request, form, own) };
  });
}

async function requestOf(form: FormOf<'request'>, scope: Scope) {
  const url = String(await fillNeeded(form.url, { ...scope, isInUrl: true }, inUrl));
  const headers = headersOf(await fill(form.headers, scope, inHeader));
  const encode = '$text' in Object(form.body) ? inTextOfBody(headers) : undefined;
  return { url, method: form.method, headers, body: await fill(form.body, scope, encode) };
}
