/** A lesson's prose as elements. Its text is never read as HTML. */
import type { Inline, Prose as Blocks } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import styles from './Prose.module.css';

type Block = Blocks[number];

const MARK_TAGS = { bold: 'strong', italic: 'em', struck: 's' } as const;

const elementsOf = (parts: readonly Inline[]): ReactNode =>
  parts.map((part, index) => {
    switch (part.kind) {
      case 'text':
        return part.text;
      case 'break':
        return <br key={index} />;
      case 'code':
        return (
          <code key={index} className={styles['code']}>
            {part.text}
          </code>
        );
      case 'link':
        // Another tab, so that a follower stays with the class.
        return (
          <a key={index} href={part.href} target="_blank" rel="noreferrer">
            {elementsOf(part.children)}
          </a>
        );
      case 'bold':
      case 'italic':
      case 'struck': {
        const Tag = MARK_TAGS[part.kind];
        return <Tag key={index}>{elementsOf(part.children)}</Tag>;
      }
    }
  });

function Table({ rows: [header = [], ...body], alignments }: Extract<Block, { kind: 'table' }>) {
  const rowOf = (cells: typeof header, Cell: 'th' | 'td') =>
    cells.map((cell, column) => (
      <Cell key={column} style={{ textAlign: alignments[column] }}>
        {elementsOf(cell)}
      </Cell>
    ));
  return (
    <div className={styles['table']} tabIndex={0} role="group" aria-label="Table">
      <table>
        <thead>
          <tr>{rowOf(header, 'th')}</tr>
        </thead>
        <tbody>
          {body.map((cells, index) => (
            <tr key={index}>{rowOf(cells, 'td')}</tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function BlockElement({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case 'paragraph':
      return <p className={styles['paragraph']}>{elementsOf(block.children)}</p>;
    case 'heading': {
      // A step's title is `##` in the file, and `h1` on the page.
      const Heading = block.depth <= 3 ? 'h2' : 'h3';
      return <Heading className={styles['heading']}>{elementsOf(block.children)}</Heading>;
    }
    case 'list': {
      const List = block.start === undefined ? 'ul' : 'ol';
      return (
        <List className={styles['list']} start={block.start}>
          {block.items.map((item, at) => (
            <li key={at}>
              <Phrase prose={item} />
            </li>
          ))}
        </List>
      );
    }
    case 'quote':
      return (
        <blockquote className={styles['quote']}>
          <Phrase prose={block.prose} />
        </blockquote>
      );
    case 'table':
      return <Table {...block} />;
    case 'listing':
      return <pre className={styles['listing']}>{block.text}</pre>;
    case 'divider':
      return <hr className={styles['divider']} />;
  }
}

export const Prose = ({ prose }: { readonly prose: Blocks }) =>
  prose.map((block, index) => <BlockElement key={index} block={block} />);

/** The page's own sentences mark only `code` and **bold** words. */
const inlinesOf = (sentence: string): readonly Inline[] =>
  sentence.split(/(`[^`]+`|\*\*[^*]+\*\*)/u).map((text, index) => {
    if (index % 2 === 0) return { kind: 'text', text };
    if (text.startsWith('`')) return { kind: 'code', text: text.slice(1, -1) };
    return { kind: 'bold', children: [{ kind: 'text', text: text.slice(2, -2) }] };
  });

/** Prose or one of the page's own sentences. A single paragraph gets no element of its own. */
export function Phrase({ prose }: { readonly prose: Blocks | string }) {
  if (typeof prose === 'string') return elementsOf(inlinesOf(prose));
  const [first] = prose;
  if (first === undefined) return null;
  if (prose.length === 1 && first.kind === 'paragraph') return elementsOf(first.children);
  return (
    <div className={styles['blocks']}>
      <Prose prose={prose} />
    </div>
  );
}
