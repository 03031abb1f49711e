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
    (condition) =>
      !closed.includes(condition.detail) &&
      tabStorage.getItem(keyOf(condition)) !== condition.detail,
  );
  const close = (warning: Warning): void => {
    tabStorage.setItem(keyOf(warning), warning.detail);
    setClosed([...closed, warning.detail]);
  };
  if (shown.length === 0) return null;
  return (
    <div role="alert" className={styles['conditions']} data-testid="cluster-conditions">
      {shown.map((warning) => (
        <div key={warning.type}>
          <p>{warning.detail}</p>
          <IconButton label="Close this warning" onPress={() => close(warning)}>
            <X size={14} aria-hidden />
          </IconButton>
        </div>
      ))}
    </div>
  );
}
