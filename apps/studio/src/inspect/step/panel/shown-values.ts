/** The value or values of an access, each with its writer. Pure. */
import {
  compareVersions,
  coversVersion,
  type Moment,
  type ReadRecord,
  savedBy,
  type Timeline,
  VALUE_PREVIEW_LENGTH_MAX,
  type VersionVector,
  writesBehind,
} from '@stormglass/contract';
import { processName } from '@stormglass/core';
import { keyAddress } from '../../../base/address/addresses.ts';
import { writtenPreview } from '../../../base/run/marks/read-outcome.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { actorOf } from '../step-sentence.ts';

export interface ShownValue {
  readonly writer: string;
  readonly write?: Moment | undefined;
  /** Where the trace lacks the write, as after a restart: the key's page, which goes further back. */
  readonly historyHref?: string | undefined;
  readonly version: VersionVector;
  readonly preview: string | undefined;
}

/** An event's value preview. A cache update takes it from the merge or gossip behind it. */
export function previewOf({ record, causes: [cause] }: Moment): string | undefined {
  if (record.kind === 'cache.update') return cause && savedBy(cause.record)?.preview;
  if (record.kind === 'cache.write') return writtenPreview(record);
  return 'preview' in record ? record.preview : undefined;
}

const writerOf = (write: Moment): string =>
  ('node' in write.record ? write.record.node : undefined) ?? actorOf(write);

export function shownValuesOf(timeline: Timeline, access: Moment): readonly ShownValue[] {
  const { record, version } = access;
  const isAbsent =
    'siblings' in record
      ? record.siblings === 0
      : 'operation' in record && record.operation === 'delete';
  if (version === undefined || isAbsent) return [];
  const writes = writesBehind(timeline, access);
  const siblings =
    'values' in record
      ? record.values?.toSorted((a, b) => a.writer.localeCompare(b.writer))
      : undefined;
  return (siblings ?? [{ version, preview: previewOf(access) }]).map((value) => {
    const own = writes.filter(
      (write) => siblings === undefined || coversVersion(value.version, write.version ?? {}),
    );
    const unknown = 'writer' in value ? processName(value.writer) : 'an earlier write';
    const writer = namesText([...new Set(own.map(writerOf))]) || unknown;
    const historyHref =
      own.length === 0 && record.kind === 'cache.read'
        ? keyAddress(record.key, record.etag)
        : undefined;
    return { writer, write: own[0], historyHref, version: value.version, preview: value.preview };
  });
}

/** The read of the key that came last before a write in its node. */
function readBefore(timeline: Timeline, write: Moment | undefined): ReadRecord | undefined {
  const made = write?.record;
  if (made?.kind !== 'cache.write') return undefined;
  return timeline.byKey
    .get(made.key)
    ?.flatMap(({ record }) => (record.kind === 'cache.read' ? record : []))
    .findLast(
      ({ invocation, node, seq }) =>
        invocation === made.invocation && node === made.node && seq < made.seq,
    );
}

/** The single value that the writers of all these values had read, if the trace shows one. */
export function commonReadOf(
  timeline: Timeline,
  values: readonly ShownValue[],
): ReadRecord | undefined {
  const [first, ...others] = values.map(({ write }) => readBefore(timeline, write));
  const isCommon =
    first?.siblings === 1 &&
    others.every(
      (read) => read !== undefined && compareVersions(read.version, first.version) === 'same',
    );
  return isCommon ? first : undefined;
}

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

/** The members of a list or an object, a line each. Anything else, and cut text, is one line. */
export function linesOf(preview: string): readonly string[] {
  try {
    const value: unknown = JSON.parse(preview);
    if (typeof value !== 'object' || value === null || Object.keys(value).length === 0)
      return [preview];
    return Array.isArray(value)
      ? value.map(textOf)
      : Object.entries(value).map(([name, member]) => `${name}: ${JSON.stringify(member)}`);
  } catch {
    return [preview.length < VALUE_PREVIEW_LENGTH_MAX - 1 ? preview : `${preview}…`];
  }
}
