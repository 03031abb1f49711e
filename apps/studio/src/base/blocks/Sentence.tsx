/** Draws a block's sentence. Its sizes are in em, so it takes the type of its place. */
import { KeyRound, Lock } from 'lucide-react';
import type { ComponentProps } from 'react';
import { type Chip, chipId } from '../document/form-values.ts';
import { filledText, type Part, partsText, type Row } from './parts.ts';
import type { Look } from './looks.ts';
import styles from './Sentence.module.css';

export function BlockIcon({ look: { icon: Icon, tone } }: { readonly look: Look }) {
  return (
    <span className={styles['icon']} data-kind={tone} data-icon>
      <Icon aria-hidden />
    </span>
  );
}

type ChipProps = ((chip: Chip) => ComponentProps<'span'>) | undefined;

function PartView({ part, chipProps }: { readonly part: Part; readonly chipProps: ChipProps }) {
  const { kind, text } = part;
  if (kind === 'words') return text;
  if (kind === 'verb') return <b>{text}</b>;
  if (kind === 'code') return <code>{text}</code>;
  if (kind === 'empty')
    return (
      <span className={styles['chip']} data-kind="empty">
        {text}
      </span>
    );
  if (part.kind !== 'field')
    return (
      <span className={styles['chip']} data-kind="code">
        {kind === 'secret' ? <Lock role="img" aria-label="the secret" /> : <KeyRound aria-hidden />}
        {text}
      </span>
    );
  const { look, source, got } = part;
  const filled = filledText(part);
  const Icon = look?.icon;
  return (
    <span
      className={styles[filled === undefined ? 'chip' : 'filled']}
      data-kind={got === 'missing' ? 'missing' : (look?.tone ?? 'code')}
      data-chip={part.chip && chipId(part.chip)}
      title={source === undefined ? text : `${text}, from ${source}`}
      {...(part.chip && chipProps?.(part.chip))}
    >
      {filled === undefined && Icon && <Icon aria-hidden />}
      {filled ?? text}
    </span>
  );
}

interface SentenceProps {
  readonly parts: readonly Part[];
  readonly className?: string | undefined;
  /** Further props of each chip of a form. */
  readonly chipProps?: ChipProps;
}

export const Sentence = ({ parts, className = '', chipProps }: SentenceProps) => (
  <span className={`${styles['sentence']} ${className}`} title={partsText(parts)} data-sentence>
    {parts.map((part, at) => (
      <PartView key={at} part={part} chipProps={chipProps} />
    ))}
  </span>
);

/** `Body, amount` */
export const RowName = ({ row: { label, path } }: { readonly row: Row }) => (
  <span className={styles['sentence']}>
    {label}
    {path.length > 0 && ', '}
    {path.length > 0 && <code>{path.join('.')}</code>}
  </span>
);
