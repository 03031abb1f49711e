/** The few words beside a port's name that say what it will get. Pure. */
import { type DagEdge, type DagNode, hasDefault, isErrorEdge } from '@stormglass/core';
import { isRecord } from '../../base/document/stored-document.ts';
import {
  chipText,
  type Part,
  type Template,
  templatesOf,
  templateText,
} from '../../base/document/templates.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { countText } from '../../base/text/format-amount.ts';
import { QUESTION } from '../../base/text/wait-outcomes.ts';

export interface TagPart {
  readonly text: string;
  /** A `field` comes by a line. */
  readonly kind: 'text' | 'field' | 'secret';
}

export interface PortTag {
  readonly parts: readonly TagPart[];
  /** All of it, with each chip in angle quotes. */
  readonly title: string;
}

/** The characters that a port's name and its tag can share. */
const PORT_LENGTH = 20;
const TAG_LENGTH_MIN = 6;

const plain = (text: string): TagPart => ({ text, kind: 'text' });

const tagPartOf = (part: Part): TagPart =>
  typeof part === 'string'
    ? plain(part)
    : { text: chipText(part), kind: 'secret' in part ? 'secret' : 'field' };

/** A chip's padding counts as one. */
export const tagLength = (parts: readonly TagPart[]): number =>
  parts.reduce((sum, { text, kind }) => sum + text.length + Number(kind !== 'text'), 0);

/** Keeps the end, where keys and URLs differ. A path is cut at a slash. */
function endOf(parts: readonly TagPart[], room: number): readonly TagPart[] {
  if (tagLength(parts) <= room) return parts;
  const at = parts.findLastIndex((_, index) => tagLength(parts.slice(index)) >= room);
  const [cut = plain(''), ...rest] = parts.slice(at);
  const left = room - 1 - tagLength(rest) - Number(cut.kind !== 'text');
  const end = left > 0 ? cut.text.slice(-left).toWellFormed() : '';
  return [{ ...cut, text: `…${end.replace(/^[^/]+(?=\/.)/u, '')}` }, ...rest];
}

const countOf = (port: string, count: number): TagPart =>
  plain(countText(count, port === 'headers' ? 'header' : 'field'));

function templateParts(port: string, template: Template, room: number): readonly TagPart[] {
  if ('text' in template) return endOf(template.text.map(tagPartOf), room);
  if ('value' in template) return valueParts(port, template.value, room);
  if ('items' in template) return [plain(countText(template.items.length, 'item'))];
  const chips = template.members.map(([name, one]): TagPart => {
    const [only, second] = 'text' in one ? one.text : [];
    return {
      text: name,
      kind: typeof only === 'object' && !second ? tagPartOf(only).kind : 'text',
    };
  });
  const isListed = tagLength(chips) <= room && chips.every(({ kind }) => kind !== 'text');
  return isListed ? chips : [countOf(port, chips.length)];
}

function valueParts(port: string, value: unknown, room: number): readonly TagPart[] {
  const json = JSON.stringify(value);
  if (json.length <= room) return [plain(json)];
  if (Array.isArray(value)) return [plain(countText(value.length, 'item'))];
  if (!isRecord(value)) return endOf([plain(String(value))], room);
  const key = Object.keys(value).length === 1 ? value['$ref'] : undefined;
  return typeof key === 'string'
    ? [plain('key '), ...endOf([plain(key)], room - 4)]
    : [countOf(port, Object.keys(value).length)];
}

function carriedBy(edge: DagEdge): string {
  if (edge.value === QUESTION) return 'question';
  return shortExpression(edge.value ?? (isErrorEdge(edge) ? 'error' : edge.from));
}

/**
 * A line hides the fixed value that it replaces, and names what it brings in its place.
 * @param namesLines it does so also without a fixed value
 */
export function portTagOf(
  node: DagNode,
  port: string,
  lines: readonly DagEdge[],
  namesLines: boolean,
): PortTag | undefined {
  const room = Math.max(TAG_LENGTH_MIN, PORT_LENGTH - port.length - (node.each === port ? 6 : 0));
  const isFixed = hasDefault(node, port);
  if (lines.length > 0 && (isFixed || namesLines)) {
    const names = [...new Set(lines.map(carriedBy))];
    const text = names.length === 1 ? names.join('') : countText(lines.length, 'line');
    const from = [...new Set(lines.map((line) => line.from))].join(' or ');
    return {
      parts: endOf([{ text, kind: 'field' }], room),
      title: `${names.join(' or ')}, by the line from ${from}`,
    };
  }
  if (!isFixed) return undefined;
  const template = templatesOf(node).get(port) ?? { value: node.arguments?.[port] };
  return { parts: templateParts(port, template, room), title: templateText(template) };
}
