/** The effect of a field that is dropped on a block's key, URL, headers or body. Pure. */
import { type DagNode, parseCondition } from '@stormglass/core';
import type { DagDocument } from '../../base/document/document.ts';
import type { LinkSource } from '../../base/document/lines.ts';
import {
  type FieldPart,
  type Member,
  type Part,
  type Template,
  templateOfPort,
  templatesOf,
} from '../../base/document/templates.ts';
import { type BlockTexts, fieldPortFor, sourcesOfBlock } from '../library/block-texts.ts';

/** The names below `result` of the field that a link carries; `undefined` for any other link. */
export function fieldPathOf({ when, value }: Pick<LinkSource, 'when' | 'value'>) {
  if (when !== undefined || value === undefined) return undefined;
  const parsed = parseCondition(value);
  const expression = parsed.ok && 'expression' in parsed.condition && parsed.condition.expression;
  if (!expression || expression.kind !== 'path') return undefined;
  const [root, ...path] = expression.names;
  return root === 'result' && path.length > 0 ? path : undefined;
}

/**
 * `text`: it is appended. `member`: the object gets it under its name, or the list at its end. `header`: the
 * form asks for a name. `either`: the port is empty, and can get the field itself or an object with it.
 */
export type FieldUse = 'text' | 'member' | 'header' | 'either';

/** `undefined` if the field can only be the port's whole value. */
export function fieldUseOf(node: DagNode, port: string): FieldUse | undefined {
  if (port === 'method') return undefined;
  if (port === 'headers') return 'header';
  const template = templateOfPort(node, port);
  if (template !== undefined && 'text' in template) return 'text';
  if (port === 'key' || port === 'url') return undefined;
  return template === undefined || 'value' in template ? 'either' : 'member';
}

/** A field at the end of a bare host would be a part of it. */
function appended(port: string, text: readonly Part[], field: FieldPart): Template {
  const [only, second] = text;
  const isHost =
    second === undefined && typeof only === 'string' && /^\w+:\/\/[^/?#]*$/u.test(only);
  return { text: port === 'url' && isHost ? [`${only}/`, field] : [...text, field] };
}

export function withMember(members: readonly Member[], field: FieldPart): Member[] {
  const taken = new Set(members.map(([name]) => name));
  const stem = field.path.at(-1) ?? 'result';
  let name = stem;
  for (let count = 2; taken.has(name); count += 1) name = `${stem}${count}`;
  return [...members, [name, { text: [field] }]];
}

/** The block's texts with the field in the port. `undefined` if it has fields of too many nodes. */
export function textsWithField(
  document: DagDocument,
  node: DagNode,
  port: string,
  source: LinkSource,
): BlockTexts | undefined {
  const sources = new Map(sourcesOfBlock(document, node.id));
  const used = [...templatesOf(node).values()];
  const partOf = (from: string, path: readonly string[]): FieldPart | undefined => {
    const through = fieldPortFor(document, node.id, from, { sources, used });
    if (through === undefined) return undefined;
    sources.set(through, from);
    used.push({ text: [{ port: through, path }] });
    return { port: through, path };
  };
  const use = fieldUseOf(node, port);
  const before = templateOfPort(node, port) ?? { members: [] };
  // A field that was the whole value becomes the object's first member.
  const earlier = document.edges.flatMap((edge) => {
    const path =
      use === 'either' && edge.to === node.id && edge.parameter === port && fieldPathOf(edge);
    return path ? (partOf(edge.from, path) ?? []) : [];
  });
  const field = partOf(source.node, fieldPathOf(source) ?? []);
  if (field === undefined) return undefined;
  const members = 'members' in before ? before.members : [];
  const after: Template =
    use === 'header'
      ? { members: [...members, ['', { text: [field] }]] }
      : 'text' in before
        ? appended(port, before.text, field)
        : 'items' in before
          ? { items: [...before.items, { text: [field] }] }
          : { members: [...earlier, field].reduce(withMember, members) };
  return { templates: new Map([[port, after]]), sources };
}
