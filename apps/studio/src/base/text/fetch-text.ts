/**
 * The words for a function's request to another service. Pure.
 */
import type { RecordOf } from '@stormglass/contract';
import { bytesText, durationText } from './format-amount.ts';

type FetchRecord = RecordOf<'fetch.finished'>;

const ADDRESS_LENGTH_MAX = 32;

const reasons: ReadonlyMap<string, string> = new Map([
  ['host-not-allowed', 'The host is not allowed. The owner lists the outbound hosts in Settings.'],
  ['secret-not-allowed', 'A secret may not go to this host. Its hosts are listed in Settings.'],
  ['secret-not-found', 'A secret in the request does not exist. Secrets are in Settings.'],
  ['aborted', 'The function aborted the request.'],
  ['unanswered', 'The function ended first.'],
  ['interrupted', 'An earlier attempt sent it, and a fault left its outcome unknown.'],
]);

/** Host and path, short enough for a sentence. The end of a path tells more than its beginning. */
function shortAddress(url: string): string {
  const address = url.replace(/^\w+:\/\//u, '').replace(/\/?(?:[?#].*)?$/u, '');
  if (address.length <= ADDRESS_LENGTH_MAX) return address;
  const [host = '', ...path] = address.split('/');
  const ends = path.length > 1 ? `${host}/…/${path.at(-1)}` : address;
  return ends.length > ADDRESS_LENGTH_MAX ? `${ends.slice(0, ADDRESS_LENGTH_MAX - 1)}…` : ends;
}

/** `200`, or why there is no response. */
export function fetchOutcomeText({ status, error = '', notSent }: FetchRecord): string {
  if (notSent === 'held') return 'not sent';
  return `${notSent === undefined ? '' : `${notSent} `}${status ?? error}`;
}

export function fetchText(record: FetchRecord): string {
  const { node, method, url, replayed, notSent } = record;
  const outcome = `${replayed ? 'the recorded ' : notSent ? 'the ' : ''}${fetchOutcomeText(record)}`;
  const request = `${method} ${shortAddress(url)}`;
  if (notSent === 'held' && record.error === 'request-held')
    return `The dry run holds ${request} of ${node}`;
  if (notSent === 'held') return `${request} of ${node} is not sent`;
  if (record.error === 'interrupted') return `A fault interrupted an earlier ${request} of ${node}`;
  return record.error === 'aborted' || record.error === 'unanswered'
    ? `${node} gives up ${request}`
    : `${node} gets ${outcome} for ${request}`;
}

export function fetchExplanation(record: FetchRecord): string {
  const { status, error = '', bytes, durationUs, replayed } = record;
  if (error === 'retry-does-not-fit')
    return 'Nothing was sent: it does not match a request of an earlier attempt or run.';
  if (record.notSent === 'recorded')
    return 'Nothing was sent: it reused the response to an identical earlier request.';
  if (record.notSent === 'held' && error === 'unanswered')
    return 'Nothing was sent: the call ended first.';
  if (record.notSent !== undefined) return 'Nothing was sent: this is a dry run.';
  const after = `after ${durationText(durationUs)}`;
  const ending =
    status === undefined
      ? `No response, ${after}. ${reasons.get(error) ?? 'The request failed.'}`
      : `Status ${status} with ${bytesText(bytes)}, ${after}.`;
  return replayed
    ? `${ending} Nothing was sent: an earlier attempt had made the same request.`
    : ending;
}
