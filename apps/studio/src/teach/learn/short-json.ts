/**
 * The form of the lessons in learn.html, which compresses better than plain JSON. Paragraphs and the texts in
 * them have no kind, and a line number is a string with its distance from the previous one.
 */
import type { DeliveredLesson } from '@stormglass/lessons';

interface ProseNode {
  readonly kind: string;
  readonly text?: string;
  readonly children?: readonly ProseNode[];
}

export function toShortJson(lessons: readonly DeliveredLesson[]): string {
  let lineNumber = 0;
  return JSON.stringify(lessons, (key, node: ProseNode | number | null | undefined) => {
    if (typeof node === 'number') {
      if (key !== 'lineNumber') return node;
      const distance = node - lineNumber;
      lineNumber = node;
      return String(distance);
    }
    if (node?.children === undefined) return node;
    const children = node.children.map((child) => (child.kind === 'text' ? child.text : child));
    return node.kind === 'paragraph' ? { children } : { ...node, children };
  });
}

/** Also reads plain JSON, which a packed lesson has. */
export function fromShortJson(json: string): readonly DeliveredLesson[] {
  let lineNumber = 0;
  return JSON.parse(
    json,
    (key, node: { readonly children?: readonly unknown[] } | string | null) => {
      if (typeof node === 'string') {
        if (key !== 'lineNumber') return node;
        lineNumber += Number(node);
        return lineNumber;
      }
      if (node?.children === undefined) return node;
      const children = node.children.map((text) =>
        typeof text === 'string' ? { kind: 'text', text } : text,
      );
      return { kind: 'paragraph', ...node, children };
    },
  );
}
