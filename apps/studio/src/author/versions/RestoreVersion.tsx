/** Asks before an old version is saved as the newest, and again if that would break DAGs or has warnings. */
import type { OfDeleted, Seen } from '@stormglass/client';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { GuardedDialog } from '../saving/GuardedDialog.tsx';
import type { Side } from '../../base/diff/SideBySide.tsx';
import type { Definition, Versioned } from './versioned.ts';

interface RestoreVersionProps<T> extends OfDeleted {
  readonly of: Versioned<T>;
  readonly name: string;
  /** `undefined` where nothing has the name. */
  readonly current: T | undefined;
  readonly version: number;
  readonly onClose: () => void;
}

export function RestoreVersion<T extends Definition>({
  of,
  name,
  deleted,
  current,
  version,
  onClose,
}: RestoreVersionProps<T>) {
  const backend = useBackend();
  const [mine, setMine] = useState<Side>();
  const [warnedOf, setWarnedOf] = useState<readonly string[]>([]);

  async function restore(seen: Seen) {
    const old = await of.get(backend, name, version, { deleted });
    if (!old.ok) return old;
    setMine({ title: `Version ${version}`, text: of.textOf(old.value) });
    const preview = await of.preview?.(backend, name, old.value);
    if (preview?.ok === false) return preview;
    const breaks = preview?.value.breaks ?? [];
    if (breaks.some((dag) => !warnedOf.includes(dag))) {
      setWarnedOf(breaks);
      return (
        `Version ${version} has other parameters, which breaks ${breaks.join(', ')}. Restore ` +
        'it anyway?'
      );
    }
    const warnings = preview?.value.dagWarnings?.map(({ plain, detail }) => plain ?? detail) ?? [];
    if (warnings.some((warning) => !warnedOf.includes(warning))) {
      setWarnedOf(warnings);
      return `${warnings.join(' ')} Restore it anyway?`;
    }
    const response = await of.restore(backend, name, old.value, seen);
    if (response.ok) changeQuery({ from: undefined, to: undefined, deleted: undefined });
    await reloadQueries(backend);
    return response;
  }

  return (
    <GuardedDialog
      title={`Restore version ${version} of ${name}?`}
      action="Restore"
      seen={current}
      schema={of.schema}
      textOf={of.textOf}
      mine={mine}
      perform={restore}
      onClose={onClose}
    >
      {current === undefined ? (
        <p>It comes back with its versions and runs. {of.cautionIfDeleted}</p>
      ) : (
        <p>
          {deleted === undefined
            ? 'It is published as a new version; the others, and your draft, stay.'
            : `The name has been taken since: this becomes the newest version of today’s ${name}.`}{' '}
          {of.caution}
        </p>
      )}
    </GuardedDialog>
  );
}
