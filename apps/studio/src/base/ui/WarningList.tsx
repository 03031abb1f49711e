/**
 * A notice that lists the warnings about functions, each with its place.
 */
import type { FunctionWarning } from '@stormglass/core';
import { Notice } from './Notice.tsx';
import styles from './WarningList.module.css';

type Warning = FunctionWarning & { readonly function?: string };

const placeOf = ({ function: name, file, line }: Warning): string =>
  [name, file, line === undefined ? undefined : `line ${line}`].filter(Boolean).join(', ');

interface WarningListProps {
  readonly title: string;
  readonly warnings: readonly Warning[];
}

export function WarningList({ title, warnings }: WarningListProps) {
  return (
    <Notice tone="warning" data-testid="function-warnings">
      <strong>{title}</strong>
      {warnings.length > 1 && ` · ${warnings.length} places`}
      {/* A list that scrolls must be reachable by keyboard. */}
      <ul className={styles['list']} aria-label="Warnings" tabIndex={0}>
        {warnings.map((one) => (
          <li key={`${placeOf(one)} ${one.detail}`}>
            <span className={styles['place']}>{placeOf(one)}</span> {one.detail}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
