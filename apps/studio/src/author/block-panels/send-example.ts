/** *Send it*: runs a request's code on the server, with the example's values. */
import { getRecordedResponse, getTrace, invokeFunction } from '@stormglass/client';
import { type Problem, thrownError } from '@stormglass/contract';
import type { Backend } from '../../base/backend/backend.ts';
import { memberAt } from '../../base/blocks/code/read-as.ts';
import { isWayUnknown } from '../../base/blocks/kinds/request/page-ends.ts';
import {
  type FirstPage,
  proposePages,
  withProposedWay,
} from '../../base/blocks/kinds/request/propose-pages.ts';
import { type Chip, isFieldChip, type Reading } from '../../base/document/form-values.ts';
import {
  FORM_FUNCTIONS,
  FORM_PORT,
  type FormOf,
  ITEM_PORT,
  mapFormChips,
  type Pages,
} from '../../base/document/forms.ts';

type Request = FormOf<'request'>;

export interface SentExample {
  /** The answer, or the first page. */
  readonly page?: FirstPage | undefined;
  /** The setting as it was tried. It is marked as tested if it has led to a second page. */
  readonly pages?: Pages | undefined;
  readonly problem?: string | undefined;
}

function readingOf({ as, of, else: standIn, leaveOut, isList, mayBeEmpty }: Reading): Reading {
  return { as, of, else: standIn, leaveOut, isList, mayBeEmpty };
}

/** The block's own words, without the name of its function. */
const reasonOf = (problem: Problem): string =>
  thrownError.safeParse(problem['error']).data?.message ?? problem.detail;

/** The example's values are passed as the fields of an item. */
async function invokeForm(backend: Backend, form: Request, valueOf: (chip: Chip) => unknown) {
  const item: Record<string, unknown> = {};
  const own = mapFormChips({ ...form, timeLimitMs: undefined }, (chip) => {
    const name = `field${Object.keys(item).length}`;
    if (!isFieldChip(chip) && !('$run' in chip && chip.$run !== 'key')) return chip;
    item[name] = valueOf(chip);
    return isFieldChip(chip) ? { ...readingOf(chip), $item: name } : { $item: name };
  });
  const { sourceOfCode } = await import('../library/block-sources.ts');
  const name = FORM_FUNCTIONS.request;
  return invokeFunction(backend, name, {
    arguments: { [FORM_PORT]: own, [ITEM_PORT]: item },
    draft: { functions: [{ name, source: sourceOfCode('form-request') }] },
  });
}

/** The headers of the run's last response. They are empty if the history has not kept it. */
async function loadHeaders(backend: Backend, invocation: string): Promise<Headers> {
  const trace = await getTrace(backend, invocation);
  const events = trace.ok ? trace.value.events : [];
  const request = events.findLast((event) => event.kind === 'fetch.finished')?.request;
  const response =
    request === undefined ? undefined : await getRecordedResponse(backend, invocation, request);
  const entries = Object.entries((response?.ok === true && response.value.headers) || {});
  return new Headers(
    entries.map(([name, value]): [string, string] => [name, [value].flat().join(', ')]),
  );
}

/** With *Read all pages*, it goes on to the second page, so that a wrong way shows before publishing. */
export async function sendExample(
  backend: Backend,
  form: Request,
  valueOf: (chip: Chip) => unknown,
): Promise<SentExample> {
  const first = await invokeForm(backend, { ...form, pages: undefined }, valueOf);
  if (!first.ok) return { problem: reasonOf(first.problem) };
  const headers = await loadHeaders(backend, first.value.invocation);
  const page = { body: first.value.result ?? null, headers };
  if (form.pages === undefined) return { page };
  const { isTested: _before, ...pages } = isWayUnknown(form.pages)
    ? withProposedWay(form.pages, proposePages(form, page))
    : form.pages;
  const two = await invokeForm(
    backend,
    {
      ...form,
      pages: {
        ...pages,
        ...(form.pages.isTested && { isTested: true }),
        atMost: 2,
        thenStop: true,
      },
    },
    valueOf,
  );
  if (!two.ok) return { page, pages, problem: reasonOf(two.problem) };
  const isTested = memberAt(two.value.result, ['pages']) === 2 || form.pages.isTested === true;
  return { page, pages: isTested ? { ...pages, isTested } : pages };
}
