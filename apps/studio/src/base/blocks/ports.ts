/** Reads the ports of a block as words and chips: fixed values, templates, lines, and open ports. Pure. */
import { parseBeginning } from '@stormglass/contract';
import {
  type DagEdge,
  type DagNode,
  isErrorEdge,
  type NodeId,
  orUndefined,
  ownMemberOf,
} from '@stormglass/core';
import {
  type Chip,
  chipsIn,
  chipText,
  type Template,
  templateOfPort,
} from '../document/templates.ts';
import { shortExpression } from '../text/conditions.ts';
import { countText } from '../text/format-amount.ts';
import { code, type FieldChip, namesInBraces, type Part, valueText, words } from './parts.ts';
import type { Look } from './looks.ts';

/** One value of a block's form. */
export interface Row {
  readonly port: string;
  readonly label: string;
  /** The way to it inside the port's object or list. */
  readonly path: readonly string[];
  /** Whole, so two rows with equal parts are equal. */
  readonly parts: readonly Part[];
}

export interface Ports {
  /** A key, a URL or another text. */
  readonly text: (port: string) => readonly Part[];
  /** Any value, shortened. */
  readonly value: (port: string) => readonly Part[];
  /** The port's text, if it has no chip. */
  readonly fixedText: (port: string) => string | undefined;
  /** The chips of all fields that go into the port. */
  readonly fields: (port: string) => readonly Part[];
  readonly rows: (port: string, label: string) => readonly Row[];
  /** A part of the value that the port had in the run. */
  readonly valueAt: (port: string, path: readonly string[]) => unknown;
}

type SourceOf = (node: NodeId) => { readonly look: Look; readonly name: string };

const NOT_KEPT = '"[not kept]"';
const TEXT_PORTS = new Set(['key', 'url', 'method', 'headers']);

const memberAt = (value: unknown, path: readonly string[]): unknown =>
  path.reduce((holder, name) => ownMemberOf(holder, name), value);

export function gotOf(json: string | undefined, path: readonly string[]): FieldChip['got'] {
  if (json === undefined || json === NOT_KEPT) return undefined;
  const value = memberAt(parseBeginning(json), path);
  if (value !== undefined) return { value };
  // A cut text may have lost the field.
  return orUndefined((): unknown => JSON.parse(json)) === undefined ? undefined : 'missing';
}

function referredKey(template: Template): string | undefined {
  const [[name, value] = [], second] = 'members' in template ? template.members : [];
  const [key] =
    name === '$ref' && second === undefined && value && 'text' in value ? value.text : [];
  return typeof key === 'string' ? key : undefined;
}

function namedInnerOf(template: Template): (readonly [name: string, inner: Template])[] {
  if ('members' in template) return [...template.members];
  return 'items' in template ? template.items.map((item, at) => [`${at}`, item]) : [];
}

/**
 * @param lines the edges into the node
 * @param values the JSON texts that a run has called it with
 */
export function portsOf(
  node: DagNode,
  lines: readonly DagEdge[],
  sourceOf: SourceOf,
  values: Readonly<Record<string, string>> | undefined,
): Ports {
  const linesInto = (port: string) => lines.filter(({ parameter }) => parameter === port);

  function fieldOf(port: string, path: readonly string[], isInText: boolean): FieldChip {
    const own = linesInto(port);
    const names = own.map((line) => {
      const part = line.value ?? (isErrorEdge(line) ? 'error' : 'result');
      return part === 'result' ? sourceOf(line.from).name : shortExpression(part);
    });
    const name = path.join('.') || [...new Set(names)].join(' or ') || 'from the caller';
    const source = own[0]?.from;
    return {
      kind: 'field',
      text: node.each === port ? `each of ${name}` : name,
      source,
      look: source === undefined ? undefined : sourceOf(source).look,
      isInText,
      got: gotOf(values?.[port], path),
    };
  }

  function chipOf(chip: Chip, isInText: boolean): Part {
    if ('port' in chip) return fieldOf(chip.port, chip.path, isInText);
    return { kind: 'secret' in chip ? 'secret' : 'given', text: chipText(chip) };
  }

  /** A line replaces the fixed value. */
  const templateOf = (port: string): Template | undefined =>
    linesInto(port).length > 0 ? undefined : templateOfPort(node, port);

  function partsOf(template: Template, isText: boolean, isWhole: boolean): readonly Part[] {
    const key = referredKey(template);
    if (key !== undefined) return [words('the value of '), code(key)];
    if ('value' in template)
      return [code(isWhole ? (JSON.stringify(template.value) ?? '') : valueText(template.value))];
    if ('members' in template) return [code(namesInBraces(template.members.map(([name]) => name)))];
    if ('items' in template) return [words(countText(template.items.length, 'item'))];
    const [first = '', second] = template.text;
    if (second === undefined && typeof first !== 'string') return [chipOf(first, isText)];
    const parts = template.text.map((part) =>
      typeof part === 'string' ? code(part) : chipOf(part, true),
    );
    return isText ? parts : [code('"'), ...parts, code('"')];
  }

  function ofPort(port: string, isText: boolean): readonly Part[] {
    const template = templateOf(port);
    if (template === undefined) return [fieldOf(port, [], isText)];
    const parts = partsOf(template, isText, false);
    return node.each === port ? [words('each of '), ...parts] : parts;
  }

  function rowsOf(row: Omit<Row, 'parts'>, template: Template): Row[] {
    const inner = referredKey(template) === undefined ? namedInnerOf(template) : [];
    return inner.length === 0
      ? [{ ...row, parts: partsOf(template, TEXT_PORTS.has(row.port), true) }]
      : inner.flatMap(([name, one]) => rowsOf({ ...row, path: [...row.path, name] }, one));
  }

  const ofLine = (port: string): readonly Part[] =>
    linesInto(port).length > 0 || (values?.[port] !== undefined && !templateOf(port))
      ? [fieldOf(port, [], TEXT_PORTS.has(port))]
      : [];

  return {
    text: (port) => ofPort(port, true),
    value: (port) => ofPort(port, false),
    fixedText(port) {
      const [only, second] = ofPort(port, true);
      return only?.kind === 'code' && second === undefined ? only.text : undefined;
    },
    fields(port) {
      const template = templateOf(port);
      if (template === undefined) return ofLine(port);
      return chipsIn(template).flatMap((chip) => ('port' in chip ? chipOf(chip, false) : []));
    },
    rows(port, label) {
      const [template, parts] = [templateOf(port), ofLine(port)];
      if (template !== undefined) return rowsOf({ port, label, path: [] }, template);
      return parts.length === 0 ? [] : [{ port, label, path: [], parts }];
    },
    valueAt: (port, path) => memberAt(parseBeginning(values?.[port] ?? ''), path),
  };
}
