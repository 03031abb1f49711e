/** Names the keys that a DAG reads and finds empty. Without its data, code often writes nothing. */
import type { Experiment } from '@stormglass/contract/lab';
import { useEffect, useState } from 'react';
import { namesText } from '../../../base/text/phrases.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import { playLines } from '../play-cache.ts';
import { isRead } from '../play/cells.ts';

const STEPS_MAX = 500;

export function AbsentKeys({ experiment }: { readonly experiment: Experiment }) {
  const [keys, setKeys] = useState<readonly string[]>([]);
  useEffect(() => {
    void playLines(experiment, [], STEPS_MAX).then((played) => {
      const accesses = played.ok ? played.value.accesses : [];
      const absent = accesses.filter(
        (access) => isRead(access) && access.siblings.length === 0 && access.value === undefined,
      );
      return setKeys([...new Set(absent.map(({ key }) => key))]);
    });
  }, [experiment]);
  if (keys.length === 0) return null;
  return (
    <Notice tone="warning">
      It reads {namesText(keys)} and finds nothing. If the code needs a value to continue, enter one
      under Code and data.
    </Notice>
  );
}
