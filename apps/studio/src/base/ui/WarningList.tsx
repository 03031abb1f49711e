/**
 * A notice that lists the warnings about functions or DAGs, each with its place.
 */
import type { FunctionWarning } from '@stormglass/core';
import { Notice } from './Notice.tsx';
import styles from './WarningList.module.css';

type Warning = FunctionWarning & {
  readonly function?: string;
  readonly dag?: string;
  readonly plain?: string | undefined;
};

const placeOf = ({ function: name, dag, file, line }: Warning): string =>
  [name, dag, file, line === undefined ? undefined : `line ${line}`].filter(Boolean).join(', ');

interface WarningListProps {
  readonly title: string;
  readonly warnings: readonly Warning[];
}

export function WarningList({ title, warnings }: WarningListProps) {
  const isOfDags = warnings[0]?.dag !== undefined;
  return (
    <Notice tone="warning" data-testid={isOfDags ? 'dag-warnings' : 'function-warnings'}>
      <strong>{title}</strong>
      {warnings.length > 1 && ` · ${warnings.length} places`}
      {/* A list that scrolls must be reachable by keyboard. */}
      <ul
        className={styles['list']}
        aria-label="Warnings"
        data-long={isOfDags || undefined}
        tabIndex={0}
      >
        {warnings.map((warning) => (
          <li key={`${placeOf(warning)} ${warning.detail}`}>
            <span className={styles['place']}>{placeOf(warning)}</span>{' '}
            {warning.plain ?? warning.detail}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
