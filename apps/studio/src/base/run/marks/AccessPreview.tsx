/** The value that a read returned or a write wrote, as its event recorded it; siblings one by one. */
import { nowOf, useBackend } from '../../backend/backend.ts';
import type { Access } from './node-accesses.ts';
import { writtenPreview } from './read-outcome.ts';
import { writtenText } from './written-text.ts';
import styles from './AccessPreview.module.css';

interface AccessPreviewProps {
  readonly access: Access;
  /** One line for each value. */
  readonly isCompact?: boolean;
}

export function AccessPreview({ access, isCompact = false }: AccessPreviewProps) {
  const backend = useBackend();
  if (access.kind === 'cache.write' && access.operation === 'merge') {
    const preview = writtenPreview(access);
    return (
      <Preview
        value={{ preview, bytes: preview === access.preview ? access.bytes : 0 }}
        isCompact={isCompact}
      />
    );
  }
  if (access.kind === 'cache.write' || access.values === undefined) {
    return <Preview value={access} isCompact={isCompact} />;
  }
  const { key, values, siblings } = access;
  return (
    <ul className={styles['siblings']} aria-label={`Concurrent values of ${key}`}>
      {values.map((value) => (
        <li key={`${value.writer} ${value.timestamp}`}>
          {writtenText(value, nowOf(backend))}
          <Preview value={value} isCompact={isCompact} />
        </li>
      ))}
      {siblings > values.length && <li>and {siblings - values.length} more</li>}
    </ul>
  );
}

interface PreviewProps {
  readonly value: Pick<Access, 'preview' | 'bytes'>;
  readonly isCompact: boolean;
}

function Preview({ value: { preview, bytes }, isCompact }: PreviewProps) {
  if (preview === undefined) return null;
  return (
    <code className={styles['preview']} data-compact={isCompact} data-testid="preview">
      {preview}
      {preview.length < bytes && '…'}
    </code>
  );
}
