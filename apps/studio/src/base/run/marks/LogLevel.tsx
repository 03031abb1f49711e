/** The level of a log line. Warnings and errors have a shape and a colour of their own. */
import type { LogRecord } from '@stormglass/contract';
import { CircleAlert, TriangleAlert } from 'lucide-react';
import styles from './LogLevel.module.css';

type LogLevelProps = Pick<LogRecord, 'level'>;

const icons = { debug: undefined, info: undefined, warn: TriangleAlert, error: CircleAlert };

/** The level's shape alone. Decorative: the level's word stands beside it. */
export function LogMark({ level }: LogLevelProps) {
  const Icon = icons[level];
  return Icon && <Icon size={12} aria-hidden data-testid={`log-mark-${level}`} />;
}

export function LogLevel({ level }: LogLevelProps) {
  return (
    <span className={styles['level']} data-level={level}>
      <LogMark level={level} />
      {level}
    </span>
  );
}
