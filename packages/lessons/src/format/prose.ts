/**
 * Makes and flattens prose. `read/markdown.ts` reads it from a lesson file.
 */
import type { Inline, Prose } from './lesson.ts';

/** Prose of one paragraph, or none if there are no words. */
export const paragraphOf = (children: readonly Inline[]): Prose =>
  children.length === 0 ? [] : [{ kind: 'paragraph', children }];

export const textOf = (inlines: readonly Inline[]): string =>
  inlines
    .map((inline) => {
      if (inline.kind === 'break') return ' ';
      return 'text' in inline ? inline.text : textOf(inline.children);
    })
    .join('');

const piecesOf = (prose: Prose): readonly string[] =>
  prose.flatMap((block) => {
    switch (block.kind) {
      case 'paragraph':
      case 'heading':
        return textOf(block.children);
      case 'list':
        return block.items.flatMap(piecesOf);
      case 'quote':
        return piecesOf(block.prose);
      case 'table':
        return block.rows.flat().map(textOf);
      case 'listing':
        return block.text;
      case 'divider':
        return [];
    }
  });

/** The words of the prose on one line, without marks. */
export const plainText = (prose: Prose): string => piecesOf(prose).filter(Boolean).join(' ');
