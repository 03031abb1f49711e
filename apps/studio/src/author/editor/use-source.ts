/** Loads a function's published code, and loads it again if the list of functions has a newer version. */
import type { FunctionDetail, Problem } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { functionStoreOf, loadSource, useFunctions } from '../../base/document/function-store.ts';

export function useSource(name: FunctionName): {
  readonly saved: FunctionDetail | undefined;
  readonly problem: Problem | undefined;
} {
  const backend = useBackend();
  const detail = useFunctions((state) => state.details.get(name));
  const [problem, setProblem] = useState<Problem>();
  // An outdated detail is dropped before its successor has loaded. The editor stays meanwhile.
  const [last, setLast] = useState(detail);
  if (detail !== undefined && detail !== last) setLast(detail);
  const isLoaded = detail !== undefined;
  useEffect(() => {
    const { functions, details } = functionStoreOf(backend).getState();
    if (isLoaded && functions?.get(name)?.etag === details.get(name)?.etag) return;
    void loadSource(backend, name).then((response) =>
      setProblem(response.ok ? undefined : response.problem),
    );
  }, [backend, name, isLoaded]);
  const hasDraft = useFunctions((state) => state.drafts.has(name));
  const stays = last?.name === name && (problem === undefined || hasDraft);
  return { saved: detail ?? (stays ? last : undefined), problem };
}
