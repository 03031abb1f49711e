/** The shown run with its program, once the DAG or one of its functions has been saved again. */
import { useBackend } from '../../base/backend/backend.ts';
import { loadPastRun, type PastRun } from '../../base/backend/past-run.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useOpenDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';

/** A draft has the version 0. */
const laterVersions = (ran = 0, saved = 0): number => (ran === 0 ? 0 : Math.max(0, saved - ran));

/** Only the server knows which saves changed something. `undefined` until it has answered. */
export function useOutdatedRun(): PastRun | undefined {
  const backend = useBackend();
  const record = useRun((run) => run.outcome);
  const saved = useOpenDocument((open) => open.saved?.version);
  const functions = useFunctions((state) => state.functions);
  const saves = Object.entries(record?.functionVersions ?? {}).reduce(
    (sum, [name, version]) => sum + laterVersions(version, functions?.get(name)?.version),
    laterVersions(record?.dagVersion, saved),
  );
  const invocation = saves === 0 ? undefined : record?.invocation;
  const { value } = useRequest<PastRun | null>(['outdated run', invocation, saves], async () =>
    invocation === undefined ? { ok: true, value: null } : loadPastRun(backend, invocation),
  );
  return value ?? undefined;
}
