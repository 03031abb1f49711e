/** Says in words what a run did: `got Yes, sent POST /charge and put order:1042`. Pure. */
import type { RunSummary } from '@stormglass/contract';
import { markOfSecret, replacePlaceholders } from '@stormglass/core';
import { countText } from './format-amount.ts';

/** A verb, its object, and what follows that. */
export interface Clause {
  readonly verb: string;
  readonly object: string;
  readonly isCode: boolean;
  readonly more?: string | undefined;
}

const OBJECT_LENGTH_MAX = 40;
const VERBS: Readonly<Record<string, string>> = { put: 'put', merge: 'updated', delete: 'deleted' };

const endOf = (text: string): string =>
  text.length > OBJECT_LENGTH_MAX ? `…${text.slice(1 - OBJECT_LENGTH_MAX).toWellFormed()}` : text;

/** The path, or the host of a URL that has none. */
function addressOf(url: string): string {
  const named = replacePlaceholders(url, (_, name) => markOfSecret(name));
  const address = named.replace(/^\w+:\/\//u, '').replace(/\/?(?:[?#].*)?$/su, '');
  return endOf(address.replace(/^[^/]+(?=\/)/u, ''));
}

const moreOf = (count: number, noun: string): string | undefined =>
  count > 1 ? ` (+${countText(count - 1, noun)})` : undefined;

export function clausesOf({ answers, request, requests, write, keys }: RunSummary): Clause[] {
  const got = answers.length > 0 && { verb: 'got', object: answers.join(', '), isCode: false };
  const sent = request && {
    ...{ verb: 'sent', object: `${request.method} ${addressOf(request.url)}`, isCode: true },
    more: moreOf(requests, 'request'),
  };
  const wrote = write && {
    ...{ verb: VERBS[write.operation] ?? 'wrote', object: endOf(write.key), isCode: true },
    more: moreOf(keys, 'key'),
  };
  return [got, sent, wrote].filter((clause) => typeof clause === 'object');
}

/** Such as `1 of 5 items failed`: the work that a run has left undone, although it may have succeeded. */
export function shortfallOf(
  summary: Pick<RunSummary, 'items' | 'stoppedAt'> = {},
): string | undefined {
  const { items, stoppedAt } = summary;
  const texts = [
    items && `${items.failed.toLocaleString('en')} of ${countText(items.total, 'item')} failed`,
    stoppedAt && `stopped at the limit of ${stoppedAt}`,
  ];
  return texts.filter(Boolean).join(', ') || undefined;
}

export const clausesText = (clauses: readonly Clause[]): string =>
  clauses.map(({ verb, object, more = '' }) => `${verb} ${object}${more}`).join(', ');
