/** A link to the changes, shown if the DAG or its functions were saved after the shown run. */
import { Link } from 'wouter';
import { useOpenDocument } from '../document/document-store.ts';
import { useFunctions } from '../document/function-store.ts';
import { useRun } from '../backend/run-store.ts';
import { listedRunAddress } from '../address/addresses.ts';
import { behindText } from '../text/run-texts.ts';

const laterVersions = (ran = Infinity, saved = 0): number => Math.max(0, saved - ran);

export function BehindLink() {
  const record = useRun((run) => run.outcome);
  const saved = useOpenDocument((open) => open.saved?.version);
  const functions = useFunctions((state) => state.functions);
  if (record === undefined) return null;
  const count = Object.entries(record.functionVersions ?? {}).reduce(
    (sum, [name, version]) => sum + laterVersions(version, functions?.get(name)?.version),
    laterVersions(record.dagVersion, saved),
  );
  return count === 0 ? null : (
    <Link href={listedRunAddress(record, { changes: 1 })}>{behindText(count)}</Link>
  );
}
