/** The warnings of the cluster. Each can be closed for this tab, and comes back when its text changes. */
import { X } from 'lucide-react';
import { useState } from 'react';
import { tabStorage } from '../../base/storage/safe-storage.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import styles from './Cluster.module.css';

interface Warning {
  readonly type: string;
  readonly detail: string;
}

const keyOf = ({ type }: Warning): string => `stormglass.closed-condition.${type}`;

export function Conditions({ conditions }: { readonly conditions: readonly Warning[] }) {
  const [closed, setClosed] = useState<readonly string[]>([]);
  const shown = conditions.filter(
    (one) => !closed.includes(one.detail) && tabStorage.getItem(keyOf(one)) !== one.detail,
  );
  const close = (one: Warning): void => {
    tabStorage.setItem(keyOf(one), one.detail);
    setClosed([...closed, one.detail]);
  };
  if (shown.length === 0) return null;
  return (
    <div role="alert" className={styles['conditions']} data-testid="cluster-conditions">
      {shown.map((one) => (
        <div key={one.type}>
          <p>{one.detail}</p>
          <IconButton label="Close this warning" onPress={() => close(one)}>
            <X size={14} aria-hidden />
          </IconButton>
        </div>
      ))}
    </div>
  );
}
