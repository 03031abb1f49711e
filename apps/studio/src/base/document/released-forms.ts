/** Reads a block of 1.1.0 or 1.2.0, which has a port for each of its values, as a form. Pure. */
import { type DagEdge, type DagNode, isErrorEdge, parseCondition } from '@stormglass/core';
import type { CodeBlockId } from './block-functions.ts';
import {
  type Chip,
  chipAt,
  dataValue,
  type FieldChip,
  type FormValue,
  isChip,
  isFieldChip,
  rowsValue,
  shapeOf,
  textValue,
} from './form-values.ts';
import type { Form } from './forms.ts';
import { type Chip as OldChip, type Template, templateOfPort, templatesOf } from './templates.ts';

/** The port has something that no form can say. */
class Unreadable extends Error {}

/** The field that an edge brings, if its `value` is a plain path. */
export function chipOfEdge(edge: DagEdge, further: readonly string[] = []): FieldChip | undefined {
  const isError = isErrorEdge(edge);
  const parsed = parseCondition(edge.value ?? (isError ? 'error' : 'result'));
  const expression = parsed.ok && 'expression' in parsed.condition && parsed.condition.expression;
  if (expression === false || expression.kind !== 'path') return undefined;
  const names = expression.names.slice(1).map(String);
  return chipAt({ node: edge.from, isError, names: [...names, ...further] });
}

/** Whether a field in a text of the body is encoded, which it then is also where it stands alone. */
function encodesFields(headers: FormValue = {}): boolean {
  const shape = shapeOf(headers);
  const rows = shape.kind === 'rows' ? shape.rows : [];
  const [, type] = rows.find(([name]) => name.toLowerCase() === 'content-type') ?? [];
  return typeof type === 'string' && /urlencoded|xml|html/iu.test(type);
}

/** The released *Add* takes `null` as 0. It fails without an amount, but not without a number. */
const orZero = (value: FormValue, rest?: Pick<FieldChip, 'onlyIf'>): FormValue =>
  isChip(value) && isFieldChip(value) ? { ...value, else: 0, ...rest } : value;

/** `undefined` if a needed port is open, has several lines or reads a key, or the node has `each` or `repeat`. */
export function formOfReleased(
  node: DagNode,
  block: Exclude<CodeBlockId, 'receive'>,
  { edges }: { readonly edges: readonly DagEdge[] },
): Form | undefined {
  const linesInto = (port: string) =>
    edges.filter(({ to, parameter }) => to === node.id && parameter === port);

  function fieldOf(port: string, further?: readonly string[]): FieldChip {
    const [line, other] = linesInto(port);
    const chip = line && other === undefined ? chipOfEdge(line, further) : undefined;
    if (chip === undefined) throw new Unreadable();
    return chip;
  }

  function chipOf(chip: OldChip): Chip {
    if ('port' in chip) return fieldOf(chip.port, chip.path);
    return 'secret' in chip ? { $secret: chip.secret } : { $run: 'key' };
  }

  function valueOf(template: Template): FormValue {
    if ('value' in template) return dataValue(template.value);
    if ('items' in template) return template.items.map(valueOf);
    if ('members' in template)
      return rowsValue(template.members.map(([name, one]) => [name, valueOf(one)]));
    const parts = template.text.map((part) => (typeof part === 'string' ? part : chipOf(part)));
    const [first, second] = parts;
    return typeof first === 'object' && second === undefined ? first : textValue(parts);
  }

  function optional(port: string): FormValue | undefined {
    const template = templateOfPort(node, port);
    if (template && 'members' in template && template.members.some(([name]) => name === '$ref'))
      throw new Unreadable();
    if (linesInto(port).length === 0) return template && valueOf(template);
    // Beside a fixed value, a line that is taken and brings nothing differs from one that is not taken.
    if (template !== undefined) throw new Unreadable();
    return fieldOf(port);
  }

  function needed(port: string): FormValue {
    const value = optional(port);
    if (value === undefined) throw new Unreadable();
    return value;
  }

  function requestOf(): Form {
    const [method, headers, body] = [needed('method'), optional('headers'), optional('body')];
    // A form puts no field into a host, and has its headers as rows.
    const isLed = ['url', 'headers'].some((port) => linesInto(port).length > 0);
    if (typeof method !== 'string' || isLed || Array.isArray(headers)) throw new Unreadable();
    const isBodyOpen = body === undefined && !['GET', 'HEAD'].includes(method);
    if (isBodyOpen) throw new Unreadable();
    const isText = 'text' in (templatesOf(node).get('body') ?? {}) && encodesFields(headers);
    const isLine = linesInto('body').length > 0 && isChip(body) && isFieldChip(body);
    return {
      ...{ block: 'request', method, url: needed('url') },
      ...(headers !== undefined && { headers }),
      ...(body !== undefined && {
        body: isLine ? { ...body, leaveOut: true, onlyIf: 'missing' } : body,
      }),
      ...(isText && isChip(body) && { body: textValue([body]) }),
    };
  }

  function read(): Form {
    if (block === 'get') return { block, key: needed('key') };
    if (block === 'put') return { block, key: needed('key'), value: needed('value') };
    if (block === 'request') return requestOf();
    return {
      block,
      number: orZero(needed('number')),
      amount: orZero(needed('amount'), { onlyIf: 'null' }),
    };
  }

  try {
    return (node.each ?? node.repeat) === undefined ? read() : undefined;
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}
