/** Loads a function's published code, and loads it again if the list of functions has a newer version. */
import type { FunctionDetail, Problem } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import {
  functionStoreOf,
  loadSource,
  unpublishedOf,
  useFunctions,
} from '../../base/document/function-store.ts';

export function useSource(name: FunctionName): {
  readonly saved: FunctionDetail | undefined;
  readonly problem: Problem | undefined;
} {
  const backend = useBackend();
  const detail = useFunctions((state) => state.details.get(name));
  const unpublished = useFunctions((state) => unpublishedOf(state, name));
  const isNew = unpublished !== undefined;
  const [problem, setProblem] = useState<Problem>();
  // An outdated detail is dropped before its successor has loaded. The editor stays meanwhile.
  const [last, setLast] = useState(detail);
  const current = unpublished ?? detail;
  if (current !== undefined && current !== last) setLast(current);
  const isLoaded = detail !== undefined;
  useEffect(() => {
    const { functions, details } = functionStoreOf(backend).getState();
    if (isNew) return;
    if (isLoaded && functions?.get(name)?.etag === details.get(name)?.etag) return;
    void loadSource(backend, name).then((response) =>
      setProblem(response.ok ? undefined : response.problem),
    );
  }, [backend, name, isLoaded, isNew]);
  const hasDraft = useFunctions((state) => state.drafts.has(name));
  const stays = last?.name === name && (problem === undefined || hasDraft);
  return { saved: current ?? (stays ? last : undefined), problem };
}
