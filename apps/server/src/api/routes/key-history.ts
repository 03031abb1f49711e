/**
 * `GET /api/v1/keys/{key}/history`: the versions of a key, and the version that each place holds now.
 */
import {
  expiryFactsOf,
  type KeyHistory,
  type KeyVersion,
  siblingCountOf,
  siblingPreviewsOf,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import {
  type Capsule,
  encodedBytes,
  etagOf,
  type InvocationId,
  isDeleted,
  type Key,
  valueOf,
  versionOf,
} from '@stormglass/core';
import type { KeyVersions } from '@stormglass/history';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { askAllMachines, LIST_WORKERS } from '../../adapters/cluster/machine-calls.ts';
import type { pageQuery } from '../../http/page-query.ts';
import { targetField } from './run-text.ts';
import type { ServerContext } from './server-context.ts';
import type * as z from 'zod';

/** The newest version comes with its whole value up to this size. */
const VALUE_BYTES_MAX = 256 * 1024;
const NO_VERSIONS: KeyVersions = { versions: [], writes: [], programs: new Map() };

/** `undefined` for a truncated preview, which is not valid JSON. */
function valueIn(preview: string | undefined): unknown {
  try {
    return preview === undefined ? undefined : JSON.parse(preview);
  } catch {
    return undefined;
  }
}

const unrecordedVersion = (capsule: Capsule, nowMs: number): KeyVersion => ({
  etag: etagOf(capsule),
  version: toVersionVector(versionOf(capsule)),
  at: new Date(nowMs).toISOString(),
  siblings: siblingCountOf(capsule),
  preview: valuePreviewOf(capsule),
  values: siblingPreviewsOf(capsule),
  ...expiryFactsOf(capsule),
  replaces: [],
  reads: [],
  unrecorded: true,
});

/** The key's owner, the version in each cache, and the workers that did not answer in time. */
async function locateKey(cluster: Cluster, key: Key) {
  const { gateway } = cluster;
  const workers = [...(await askAllMachines(cluster, LIST_WORKERS, null)).values()].flat();
  const answers = await Promise.all(
    workers.map(async (id) => ({ id, answer: await gateway.peek(id, key) })),
  );
  return {
    owner: gateway.ownerOf(key),
    caches: answers.flatMap(({ id, answer }) =>
      answer?.held === undefined
        ? []
        : [{ place: id, etag: answer.held.etag, version: answer.held.version }],
    ),
    silent: answers.filter(({ answer }) => answer === undefined).map(({ id }) => id),
  };
}

/** @param stored the key's state in storage when the request arrived */
export async function historyOfKey(
  { catalog, cluster, history, runs, nowMs }: ServerContext,
  key: Key,
  stored: Capsule | undefined,
  { cursor, limit }: z.output<typeof pageQuery>,
): Promise<KeyHistory> {
  const requestedMs = nowMs();
  const [{ owner, caches, silent }] = await Promise.all([
    locateKey(cluster, key),
    cluster.whenLogged(),
    runs.whenReported(),
  ]);
  const recorded =
    (await history.reader()?.keyVersions({ key, limit, beforeUs: cursor ?? Infinity })) ??
    NO_VERSIONS;
  const current = stored === undefined ? [] : [unrecordedVersion(stored, requestedMs)];
  // Where the key has been written since, the history is ahead of what was read from storage.
  const isRecorded = ({ etag }: KeyVersion): boolean =>
    recorded.versions.some(
      (version) => version.etag === etag || Date.parse(version.at) >= requestedMs,
    );
  const unrecorded =
    cursor === undefined && stored !== undefined && !isDeleted(stored)
      ? current.filter((one) => !isRecorded(one))
      : [];
  const nextUs =
    unrecorded.length > 0 && recorded.lastUs !== undefined ? recorded.lastUs + 1 : recorded.nextUs;
  const whole =
    stored !== undefined && encodedBytes(stored) <= VALUE_BYTES_MAX ? valueOf(stored) : undefined;
  const targetOf = (invocation: InvocationId | undefined) => {
    const program = invocation === undefined ? undefined : recorded.programs.get(invocation);
    return program && targetField(catalog, program);
  };
  return {
    key,
    versions: [...unrecorded, ...recorded.versions].slice(0, limit).map((version) => ({
      ...version,
      ...targetOf(version.invocation),
      value: valueIn(version.etag === current[0]?.etag ? whole : version.preview),
      values: version.values?.map((sibling) => ({ ...sibling, ...targetOf(sibling.invocation) })),
      reads: version.reads.map((read) => ({ ...read, ...targetOf(read.invocation) })),
    })),
    writes: recorded.writes.map((write) => ({ ...write, ...targetOf(write.invocation) })),
    updates: recorded.updates,
    held: [...caches, ...current.map(({ etag, version }) => ({ place: owner, etag, version }))],
    silent: silent.length === 0 ? undefined : [...silent],
    cursor: nextUs?.toString(),
  };
}
