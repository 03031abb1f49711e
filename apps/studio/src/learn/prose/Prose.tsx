/** A lesson's prose as elements. Its text is never read as HTML. */
import { type Inline, parseInline, type Prose as Blocks } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import styles from './Prose.module.css';

const elementsOf = (parts: readonly Inline[]): ReactNode =>
  parts.map((part, index) => {
    switch (part.kind) {
      case 'text':
        return part.text;
      case 'code':
        return (
          <code key={index} className={styles['code']}>
            {part.text}
          </code>
        );
      case 'bold':
        return <strong key={index}>{elementsOf(part.children)}</strong>;
      case 'italic':
        return <em key={index}>{elementsOf(part.children)}</em>;
    }
  });

export function Prose({ prose }: { readonly prose: Blocks }) {
  return prose.map((block, index) => {
    if (block.kind === 'paragraph') return <p key={index}>{elementsOf(block.children)}</p>;
    const List = block.isOrdered ? 'ol' : 'ul';
    return (
      <List key={index} className={styles['list']}>
        {block.items.map((item, at) => (
          <li key={at}>{elementsOf(item)}</li>
        ))}
      </List>
    );
  });
}

const SPACE: Inline = { kind: 'text', text: ' ' };

/** Prose, or a line of Markdown, without blocks: for the inside of a heading, button or sentence. */
export function Phrase({ prose }: { readonly prose: Blocks | string }) {
  if (typeof prose === 'string') return elementsOf(parseInline(prose));
  const lines = prose.flatMap((block) => (block.kind === 'list' ? block.items : [block.children]));
  return elementsOf(lines.flatMap((line) => [SPACE, ...line]).slice(1));
}
