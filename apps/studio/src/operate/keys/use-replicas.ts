/** The replicas of a key: polled, and between the answers moved on by the live stream. */
import { getKeyReplicas } from '@stormglass/client';
import type { Key } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { throttle } from '../../base/backend/throttle.ts';
import { heardAfter, type HeardByNode, replicaRowsOf } from './replica-view.ts';

/** Half the time between two gossips, so that a replica is seen to be behind. */
const DRAW_INTERVAL_MS = 50;

async function ask(backend: Backend, key: Key) {
  const askedMs = performance.now();
  const response = await getKeyReplicas(backend, key);
  return response.ok ? { ...response, value: { answer: response.value, askedMs } } : response;
}

export function useReplicas(key: Key) {
  const backend = useBackend();
  const { value, problem } = useRequest(
    ['replicas', key],
    () => ask(backend, key),
    POLL_INTERVAL_MS,
  );
  const [heard, setHeard] = useState<HeardByNode>(new Map());
  useEffect(() => {
    let latest: HeardByNode = new Map();
    const drawSoon = throttle(DRAW_INTERVAL_MS, () => setHeard(latest));
    return backend.stream.subscribe((message) => {
      if (message.type !== 'events') return;
      const before = latest;
      for (const record of message.events) {
        latest = heardAfter(latest, record, key, performance.now());
        if (record.kind === 'storage.replicated' && record.key === key) void reloadQueries(backend);
      }
      if (latest !== before) drawSoon();
    });
  }, [backend, key]);
  const rows = value === undefined ? [] : replicaRowsOf(value.answer, value.askedMs, heard);
  return { answer: value?.answer, rows, problem };
}
