/**
 * Plays one form on the example with the block's own code, which gets a `cloud` and a `fetch` that only
 * record.
 */
import {
  type FormValue,
  isFieldChip,
  leavesOf,
  originOf,
} from '../../base/document/form-values.ts';
import { sourceName } from '../../base/document/field-edges.ts';
import {
  type Conditions,
  type Form,
  type FormOf,
  mapFormChips,
  type Pages,
  type SlotPath,
  slotsOf,
} from '../../base/document/forms.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { holds, sidesOf } from '../../base/blocks/code/conditions.ts';
import { refusalIn } from '../../base/blocks/code/refusals.ts';
import type { FormCloud, Scope, Sender } from '../../base/blocks/code/scope.ts';
import {
  type CardPreview,
  type PreviewOperation,
  hasUnknown,
  isUnknown,
  LINK,
  memberAt,
  type PreviewError,
  RUN_KEY,
  secretMark,
  type TestedCondition,
  UNKNOWN,
} from '../../base/blocks/preview.ts';
import { playRequest } from '../../base/blocks/kinds/request/run.ts';
import { isWayUnknown } from '../../base/blocks/kinds/request/page-ends.ts';
import { itemsOfPage } from '../../base/blocks/kinds/request/run-pages.ts';
import { definitionOf } from '../../base/blocks/kinds/table.ts';
import { contributionSlotOf } from '../../base/blocks/kinds/merge/block.ts';
import type { ExampleKeys } from './example-keys.ts';
import { PutMismatchError, recordingStore } from './recording-store.ts';

export interface PlayContext extends Pick<Scope, 'item' | 'results' | 'ofCaller'>, ExampleKeys {
  readonly startedAtMs: number;
  /** The answer that the service of a request is taken to give. */
  readonly answer: unknown;
  /** That answer has the items of all pages. */
  readonly isAnswerWhole?: boolean;
}

export interface PlayedForm {
  readonly result: unknown;
  readonly operations: readonly PreviewOperation[];
  readonly error?: PreviewError | undefined;
  readonly firstPage?: unknown;
  readonly conditions?: readonly TestedCondition[] | undefined;
}

/** Ends a request that has been recorded. */
class Recorded extends Error {}

function bodyText(body: BodyInit | null): string | undefined {
  if (body instanceof FormData)
    return [...body]
      .map(([name, value]) => `${name}=${typeof value === 'string' ? value : ''}`)
      .join('\n');
  return body === null ? undefined : typeof body === 'string' ? body : UNKNOWN;
}

export function recordingScope(
  { item, results, ofCaller, startedAtMs, ...keys }: PlayContext,
  operations: PreviewOperation[],
): Scope {
  const cloud: FormCloud = {
    invocation: { id: '', key: RUN_KEY, retry: 0, startedAt: new Date(startedAtMs).toISOString() },
    sleep: async () => undefined,
    secret: secretMark,
    resumeUrl: async () => LINK,
    ...recordingStore(keys, operations),
    resume: async ({ dag, name }, wait, answer) =>
      void operations.push({ kind: 'resume', dag, name, wait, answer }),
  };
  const sender: Sender = async (url, { method, headers, body }) => {
    operations.push({ kind: 'request', method, url, headers: [...headers], body: bodyText(body) });
    throw new Recorded();
  };
  return { cloud, sender, item, results, ofCaller };
}

/** The form with `UNKNOWN` for each empty slot, and for each field that the example does not know. */
export function knownForm<Kind extends Form>(
  form: Kind,
  { item, results }: Pick<Scope, 'item' | 'results'>,
): Kind {
  const known = mapFormChips(form, (chip): FormValue => {
    if ('$token' in chip) return UNKNOWN;
    if (!isFieldChip(chip)) return chip;
    const { node, isError, names } = originOf(chip);
    const whole = node === undefined ? item : results.get(sourceName(node, isError));
    const value = memberAt(whole, names);
    const read = chip.of && Array.isArray(value) ? value : [];
    const members = read.map((element) => memberAt(element, chip.of ?? []));
    return [value, ...members].some(isUnknown) ? UNKNOWN : chip;
  });
  return JSON.parse(JSON.stringify(known).replaceAll('{"$empty":true}', JSON.stringify(UNKNOWN)));
}

/** The slot with the field that the error names. */
function slotOf(form: Form, name: string): SlotPath | undefined {
  for (const { value, at } of slotsOf(form))
    for (const { shape, at: inner } of leavesOf(value)) {
      const origin = shape.kind === 'chip' && isFieldChip(shape.chip) && originOf(shape.chip);
      if (origin && (origin.names.join('.') || (origin.node ?? 'item')) === name)
        return [...at, ...inner];
    }
  return undefined;
}

export function errorOf(form: Form, thrown: unknown): PreviewError {
  const { message, cause } = thrown instanceof Error ? thrown : new Error(String(thrown));
  if (thrown instanceof PutMismatchError) return { message, at: undefined, mayShowAtCommit: true };
  return cause instanceof Error
    ? {
        message,
        at: slotOf(form, cause.message),
        field: cause.message,
        isOfCaller: 'code' in cause,
      }
    : { message, at: undefined };
}

/** `holds` is `undefined` if the condition that decides has an unknown value, or fails. */
export async function playConditions(form: Form & Conditions, scope: Scope) {
  const deciding = form.match === 'any' && form.conditions.length > 0;
  const conditions: TestedCondition[] = [];
  let end: { readonly holds: boolean | undefined; readonly error?: PreviewError } | undefined;
  let hasGap = false;
  for (const [at, condition] of knownForm(form, scope).conditions.entries()) {
    let [left, right, verdict]: [unknown, unknown, boolean | undefined] = [
      undefined,
      undefined,
      undefined,
    ];
    try {
      [left, right] = await sidesOf(condition, scope);
      const isOpen = condition.test.endsWith('empty') ? isUnknown(left) : hasUnknown([left, right]);
      verdict = isOpen ? undefined : holds(condition, [left, right], scope);
      hasGap ||= isOpen;
    } catch (thrown) {
      const error = { ...errorOf(form, thrown), at: ['conditions', `${at}`, 'left'] };
      end ??= hasGap ? { holds: undefined } : { holds: undefined, error };
    }
    if (verdict === deciding) end ??= { holds: deciding };
    conditions.push({ left, right, holds: verdict });
  }
  return { conditions, ...(end ?? { holds: hasGap ? undefined : !deciding }) };
}

const withUnknownMerge = (played: PlayedForm): PlayedForm => ({
  ...played,
  result: UNKNOWN,
  operations: played.operations.map((operation) =>
    operation.kind === 'merge' ? { ...operation, offered: UNKNOWN, value: UNKNOWN } : operation,
  ),
});

/** The last run may have been before its request read all pages, and then its result is the first page. */
export const isOfAllPages = ({ origin, result }: Pick<CardPreview, 'result' | 'origin'>): boolean =>
  origin === 'mock' ||
  (origin !== 'pasted' &&
    isRecord(result) &&
    /^items,pages(?:,hasMore)?$/u.test(Object.keys(result).join()));

/** The answer in the example is the first page, or else the result that the block gave in the last run. */
async function playPages(
  form: FormOf<'request'>,
  pages: Pages,
  around: PlayContext,
): Promise<PlayedForm> {
  const { answer, isAnswerWhole = false } = around;
  const operations: PreviewOperation[] = [];
  const scope = recordingScope(around, operations);
  const firstPage = isAnswerWhole || isUnknown(answer) ? undefined : answer;
  // The example has no headers of the response, so it cannot follow a way that they give.
  const isInHeader = isWayUnknown(pages) || pages.next?.[0]?.startsWith('header:') === true;
  const sender: Sender = async (url, { method, headers, body }) => {
    operations.push({ kind: 'request', method, url, headers: [...headers], body: bodyText(body) });
    if (firstPage === undefined || operations.length > 1) throw new Recorded();
    if (!isInHeader) return Response.json(firstPage);
    itemsOfPage(pages, firstPage, 1);
    throw new Recorded();
  };
  const unknownRest = { pages: UNKNOWN, ...(pages.thenStop && { hasMore: UNKNOWN }) };
  const partly = () => ({
    items: firstPage === undefined ? UNKNOWN : itemsOfPage(pages, firstPage, 1),
    ...unknownRest,
  });
  try {
    const result = await playRequest(form, { ...scope, sender });
    return { result, operations, firstPage };
  } catch (thrown) {
    if (thrown instanceof Recorded)
      return { result: isAnswerWhole ? answer : partly(), operations, firstPage };
    const error = errorOf(form, thrown);
    return {
      result: UNKNOWN,
      operations,
      firstPage,
      error: isUnknown(error.message) ? undefined : error,
    };
  }
}

export async function playForm(
  form: Exclude<Form, { block: 'each' }>,
  around: PlayContext,
): Promise<PlayedForm> {
  const operations: PreviewOperation[] = [];
  const scope = recordingScope(around, operations);
  if (form.block === 'if') {
    const { holds: ok = UNKNOWN, ...rest } = await playConditions(form, scope);
    return { result: { ok }, operations, ...rest };
  }
  const known = knownForm(form, scope);
  if (known.block === 'add' && [known.number, known.amount].some(isUnknown))
    return { result: UNKNOWN, operations };
  // The block would refuse an unknown number, so it merges 0, and the operation is then marked as unknown.
  if (known.block === 'merge' && known.lattice !== 'set') {
    const [slot, value] = contributionSlotOf(known);
    if (isUnknown(value)) return withUnknownMerge(await playForm({ ...known, [slot]: 0 }, around));
  }
  if (known.block === 'request' && known.pages !== undefined)
    return playPages(known, known.pages, around);
  try {
    return { result: await definitionOf(known).run(known, scope), operations };
  } catch (thrown) {
    if (thrown instanceof Recorded) {
      const refusal = known.block === 'request' ? refusalIn(around.answer, known) : undefined;
      if (refusal === undefined) return { result: around.answer, operations };
      const error = { message: `The service refused: ${refusal}`, at: undefined };
      return { result: UNKNOWN, operations, error };
    }
    // A value in place of a missing field may be the unknown one.
    const error = errorOf(form, thrown);
    return { result: UNKNOWN, operations, error: isUnknown(error.message) ? undefined : error };
  }
}
