/**
 * The editable element of a slot. The browser edits it, so that dead keys and input methods work, and React
 * only draws into the chips' elements.
 */
import type { Chip } from '../../base/document/form-values.ts';
import type { Point } from '../example/field-drag.ts';
import { CHIP, partsOf, type SlotText, type Span } from './slot-text.ts';

/** Browsers show no caret beside a chip, or after a last line end, unless there is a text. */
const PAD = '\u200B';

const chipOfHost = new WeakMap<Node, Chip>();

function textIn(node: Node, chips: Chip[] = []): string {
  if (node instanceof Text) return node.data.replaceAll(PAD, '').replaceAll(CHIP, '');
  if (node instanceof HTMLElement && node.dataset['host'] !== undefined) {
    const chip = chipOfHost.get(node);
    if (chip !== undefined) chips.push(chip);
    return CHIP;
  }
  return Array.from(node.childNodes, (child) => textIn(child, chips)).join('');
}

export function readSlot(box: HTMLElement): Omit<SlotText, 'isQuoted'> {
  const chips: Chip[] = [];
  return { text: textIn(box, chips), chips };
}

export function newHost(): HTMLElement {
  const host = document.createElement('span');
  host.contentEditable = 'false';
  host.dataset['host'] = '';
  return host;
}

/** Leaves the element alone if it shows this already. Returns whether it has changed. */
export function writeSlot(
  box: HTMLElement,
  slot: SlotText,
  hosts: readonly HTMLElement[],
): boolean {
  const wanted = partsOf(slot).flatMap((part, at): (string | HTMLElement)[] => {
    if (typeof part === 'string')
      return slot.text === '' ? [] : [part === '' || part.endsWith('\n') ? part + PAD : part];
    const host = hosts[(at - 1) / 2];
    if (host !== undefined) chipOfHost.set(host, part);
    return host === undefined ? [] : [host];
  });
  const shown = Array.from(box.childNodes, (node) => (node instanceof Text ? node.data : node));
  if (shown.length === wanted.length && shown.every((one, at) => one === wanted[at])) return false;
  box.replaceChildren(...wanted);
  return true;
}

function offsetOf(box: HTMLElement, node: Node, offset: number): number {
  const range = new Range();
  range.setStart(box, 0);
  range.setEnd(node, offset);
  return textIn(range.cloneContents()).length;
}

export function selectionIn(box: HTMLElement): Span | undefined {
  const selection = getSelection();
  const range = selection?.rangeCount === 1 ? selection.getRangeAt(0) : undefined;
  if (range === undefined || !box.contains(range.commonAncestorContainer)) return undefined;
  return [
    offsetOf(box, range.startContainer, range.startOffset),
    offsetOf(box, range.endContainer, range.endOffset),
  ];
}

function placeOf(box: HTMLElement, offset: number): [Node, number] {
  let rest = offset;
  for (const node of box.childNodes) {
    const { length } = textIn(node);
    if (node instanceof Text && rest <= length) return [node, rest === length ? node.length : rest];
    rest -= length;
  }
  return [box, box.childNodes.length];
}

export function select(box: HTMLElement, [start, end]: Span): void {
  getSelection()?.setBaseAndExtent(...placeOf(box, start), ...placeOf(box, end));
}

/** The chip under the point, or else the gap between two signs that is nearest to it. */
export function spanAt(box: HTMLElement, { x, y }: Point): Span {
  const range = new Range();
  let [best, offset] = [{ distance: Infinity, offset: 0 }, 0];
  for (const node of box.childNodes) {
    const { length } = textIn(node);
    for (let at = 0; at < length; at += 1, offset += 1) {
      range.selectNode(node);
      if (node instanceof Text) {
        range.setStart(node, at);
        range.setEnd(node, at + 1);
      }
      const { left, right, top, bottom } = range.getBoundingClientRect();
      const [dx, dy] = [Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0)];
      if (!(node instanceof Text) && dx + dy === 0) return [offset, offset + 1];
      // The line counts before the column.
      const distance = Math.floor(dy / 4) * 10_000 + dx;
      if (distance < best.distance)
        best = { distance, offset: x > (left + right) / 2 ? offset + 1 : offset };
    }
  }
  return [best.offset, best.offset];
}

/** Where the caret would stand, from the corner of `frame`. */
export function caretPlace(box: HTMLElement, offset: number, frame: HTMLElement): Point {
  const range = new Range();
  range.setStart(...placeOf(box, offset));
  const [own, outer] = [range.getClientRects()[0], frame.getBoundingClientRect()];
  const { left, top } = own ?? box.getBoundingClientRect();
  return { x: left - outer.left, y: top - outer.top };
}
