/** Asks before an old version is saved as the newest, and again if that would break DAGs. */
import type { Seen } from '@stormglass/client';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries } from '../backend/queries.ts';
import { changeQuery } from '../address/use-address-query.ts';
import { GuardedDialog } from '../saving/GuardedDialog.tsx';
import type { Side } from '../diff/SideBySide.tsx';
import type { Definition, Versioned } from './versioned.ts';

interface RestoreVersionProps<T> {
  readonly of: Versioned<T>;
  readonly current: T;
  readonly version: number;
  readonly onClose: () => void;
}

export function RestoreVersion<T extends Definition>({
  of,
  current,
  version,
  onClose,
}: RestoreVersionProps<T>) {
  const backend = useBackend();
  const { name } = current;
  const [mine, setMine] = useState<Side>();
  const [warnedOf, setWarnedOf] = useState<readonly string[]>([]);

  async function restore(seen: Seen) {
    const old = await of.get(backend, name, version);
    if (!old.ok) return old;
    setMine({ title: `Version ${version}`, text: of.textOf(old.value) });
    const preview = await of.preview?.(backend, name, old.value);
    if (preview?.ok === false) return preview;
    const breaks = preview?.value.breaks ?? [];
    if (breaks.some((dag) => !warnedOf.includes(dag))) {
      setWarnedOf(breaks);
      return `Version ${version} has other parameters, which breaks ${breaks.join(', ')}. Restore it all the same?`;
    }
    const response = await of.restore(backend, name, old.value, seen);
    await reloadQueries(backend);
    if (response.ok) changeQuery({ from: undefined, to: undefined });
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
      <p>It is saved as a new version; the others, and your unsaved changes, stay. {of.caution}</p>
    </GuardedDialog>
  );
}
