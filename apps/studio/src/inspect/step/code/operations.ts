/** A function's operation in one event, in the few words of a tag beside its line or on a track. Pure. */
import type { Moment, ReadRecord } from '@stormglass/contract';
import { accessPreview } from '../../../base/run/marks/read-outcome.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { shortValue, valueWithin } from '../../../base/text/short-value.ts';

const WRITE_VERBS = {
  put: ['puts', 'put'],
  merge: ['merges', 'merged'],
  delete: ['deletes', 'deleted'],
} as const;

const VALUE_LENGTH_MAX = 18;

/** A long list keeps its end, where it usually grows, and any other value its beginning. */
function brief(preview: string | undefined): string | undefined {
  const text = preview && shortValue(preview);
  if (preview === undefined || (text?.length ?? 0) <= VALUE_LENGTH_MAX) return text;
  return valueWithin(text?.startsWith('[…') ? text : preview, VALUE_LENGTH_MAX);
}

/** Whether the preview is what the function got: of siblings, `get` returns one, and prefers the run's own. */
export const showsReturned = ({ siblings, allSiblings, held }: ReadRecord): boolean =>
  siblings === 1 ||
  (siblings > 1 && allSiblings !== true && held.every(({ source }) => source !== 'own-write'));

export const gotText = (read: ReadRecord): string | undefined =>
  showsReturned(read)
    ? brief(read.preview)
    : read.siblings === 0
      ? 'nothing'
      : `${read.siblings} values`;

const OPERATION_KINDS = new Set([
  'cache.read',
  'cache.refused',
  'cache.write',
  'keys.listed',
  'keys.queried',
  'message.sent',
  'fetch.finished',
  'invocation.committed',
  'function.finished',
]);

export const isOperation = ({ record }: Moment): boolean => OPERATION_KINDS.has(record.kind);

/** `gets 4855`, and `got 4855` once it is past. `undefined` for an event that is not an operation. */
export function operationText({ record }: Moment, isPast = false): string | undefined {
  const say = ([now, past]: readonly [string, string], what: string | undefined = '') =>
    `${isPast ? past : now} ${what}`.trim();
  switch (record.kind) {
    case 'cache.read':
      return say(['gets', 'got'], gotText(record));
    case 'cache.refused':
      return say(['finds', 'found'], 'no copy that fits');
    case 'cache.write':
      return say(
        WRITE_VERBS[record.operation],
        record.operation === 'delete' ? '' : brief(accessPreview(record)),
      );
    case 'keys.listed':
      return say(['lists', 'listed'], countText(record.count, 'key'));
    case 'keys.queried':
      return record.isCount === true
        ? say(['counts', 'counted'], countText(record.count, 'key'))
        : say(['finds', 'found'], countText(record.count, 'row'));
    case 'message.sent':
      return say(['sends', 'sent'], 'a message');
    case 'fetch.finished':
      return `${record.method} ${record.status ?? record.error}`;
    case 'invocation.committed':
      return say(['commits', 'committed'], countText(record.writes, 'write'));
    case 'function.finished':
      return record.status === 'succeeded'
        ? say(['returns', 'returned'], brief(record.result))
        : say(['fails', 'failed']);
    default:
      return undefined;
  }
}
