/**
 * The words for a function's request to another service. Pure.
 */
import type { RecordOf } from '@stormglass/contract';
import { bytesText, durationText } from './format-amount.ts';

type FetchRecord = RecordOf<'fetch.finished'>;

const ADDRESS_LENGTH_MAX = 48;

const errorWords: ReadonlyMap<string, string> = new Map([
  ['host-not-allowed', 'the host is not allowed'],
  ['secret-not-allowed', 'a secret may not go there'],
  ['secret-not-found', 'a secret is missing'],
  ['fetch-failed', 'it fails'],
  ['aborted', 'it is aborted'],
  ['unanswered', 'the function ends before the response'],
]);

/** Host and path, short enough for a sentence. */
function shortAddress(url: string): string {
  const address = url.replace(/^\w+:\/\//u, '').replace(/\/?(?:\?.*)?$/u, '');
  return address.length > ADDRESS_LENGTH_MAX
    ? `${address.slice(0, ADDRESS_LENGTH_MAX - 1)}…`
    : address;
}

/** `200`, or why there is no response. */
const outcomeText = ({ status, error = '' }: FetchRecord): string =>
  status === undefined ? (errorWords.get(error) ?? error) : String(status);

export function fetchText(record: FetchRecord): string {
  const { node, method, url, status, replayed } = record;
  const request = `${method} ${shortAddress(url)}`;
  if (replayed)
    return `${node} does not send ${request} again: ${outcomeText(record)}, as recorded`;
  const verb = status === undefined ? 'tries' : 'sends';
  return `${node} ${verb} ${request}: ${outcomeText(record)}`;
}

const remedies: ReadonlyMap<string, string> = new Map([
  ['host-not-allowed', ' The owner lists the outbound hosts in Settings.'],
  ['secret-not-allowed', ' Each secret has its own list of hosts, in Settings.'],
  ['secret-not-found', ' Secrets are in Settings.'],
]);

export function fetchExplanation(record: FetchRecord): string {
  const { status, error = '', bytes, durationUs, replayed } = record;
  const after = `after ${durationText(durationUs)}`;
  const ending =
    status === undefined
      ? `No response ${after}: ${outcomeText(record)}.${remedies.get(error) ?? ''}`
      : `Status ${status} with ${bytesText(bytes)}, ${after}.`;
  return replayed
    ? `${ending} An earlier attempt had sent the same request, so this one got what was recorded.`
    : ending;
}
