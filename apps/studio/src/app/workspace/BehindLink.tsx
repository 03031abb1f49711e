/** A link to the changes, shown if the DAG or its functions were changed after the shown run. */
import { Link } from 'wouter';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { versionsBehind } from '../../base/backend/past-run.ts';
import { behindText } from '../../base/text/run-texts.ts';
import { useOutdatedRun } from './use-outdated-run.ts';

export function BehindLink() {
  const run = useOutdatedRun();
  const count = run === undefined ? 0 : versionsBehind(run);
  return run === undefined || count === 0 ? null : (
    <Link href={listedRunAddress(run.record, { changes: 1 })}>{behindText(count)}</Link>
  );
}
