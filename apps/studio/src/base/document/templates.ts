/**
 * The texts and objects of a released block that have fields or secrets in them. They appear in the node's
 * port `templates`, apart from all data, so no value that a line or a caller brings is ever taken for one.
 * Pure.
 */
import type { DagNode } from '@stormglass/core';
import * as z from 'zod';
import { FORM_PORTS, takesForm } from './forms.ts';

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Each gets the whole result of one node whose fields are used. */
const FIELD_PORTS = ['fields', 'fields2', 'fields3', 'fields4'] as const;
export const TEMPLATES_PORT = 'templates';

export interface FieldPart {
  /** One of {@link FIELD_PORTS}. */
  readonly port: string;
  /** Empty for the whole value. */
  readonly path: readonly string[];
}

/** The idempotency key of the node's call, which each run has for itself. */
export const RUN_KEY = { run: 'key' } as const;

export type Chip = FieldPart | { readonly secret: string } | typeof RUN_KEY;
export type Part = string | Chip;
export type Member = readonly [name: string, template: Template];

export type Template =
  | { readonly text: readonly Part[] }
  | { readonly members: readonly Member[] }
  | { readonly items: readonly Template[] }
  | { readonly value: unknown };

const storedPart = z.union([
  z.string(),
  z.object({ port: z.string(), path: z.array(z.string()) }),
  z.object({ secret: z.string() }),
  z.object({ run: z.literal('key') }),
]);

const storedTemplate: z.ZodType<Template> = z.lazy(() =>
  z.union([
    z.object({ text: z.array(storedPart) }),
    z.object({ members: z.array(z.tuple([z.string(), storedTemplate])) }),
    z.object({ items: z.array(storedTemplate) }),
    z.object({ value: z.unknown() }),
  ]),
);

/** Whether a function, or a sub-DAG around one, has the ports through which templates are filled in. */
export const takesTemplates = (parameters: readonly string[] = []): boolean =>
  parameters.includes(TEMPLATES_PORT) && parameters.includes(FIELD_PORTS[3]);

export const isFieldPort = (port: string | undefined): boolean =>
  FIELD_PORTS.some((candidate) => candidate === port);

/** The ports that a user fills. The studio fills those of forms and templates. */
export const offeredPorts = (parameters: readonly string[]): readonly string[] =>
  parameters.filter(
    (port) =>
      !(takesForm(parameters) && FORM_PORTS.includes(port)) &&
      !(takesTemplates(parameters) && (port === TEMPLATES_PORT || isFieldPort(port))),
  );

/** By port. Only those count whose port still asks for its template. */
export function templatesOf({
  arguments: fixed = {},
}: Pick<DagNode, 'arguments'>): ReadonlyMap<string, Template> {
  const stored = fixed[TEMPLATES_PORT];
  return new Map(
    Object.entries(isRecord(stored) ? stored : {}).flatMap(([port, value]) => {
      const [asking, { data }] = [fixed[port], storedTemplate.safeParse(value)];
      const isAsked = isRecord(asking) && asking['$template'] === true;
      return isAsked && data !== undefined ? [[port, data] as const] : [];
    }),
  );
}

/** A value that a line brings could ask for the port's template, so a port has only one of the two. */
export function withoutTemplate(node: DagNode, port: string): DagNode {
  const templates = new Map(templatesOf(node));
  if (!templates.delete(port)) return node;
  const others = Object.entries(node.arguments ?? {}).filter(
    ([name]) => name !== port && name !== TEMPLATES_PORT,
  );
  const kept = templates.size > 0 && { [TEMPLATES_PORT]: Object.fromEntries(templates) };
  return { ...node, arguments: { ...Object.fromEntries(others), ...kept } };
}

/** The templates right inside an object or a list. */
export function innerOf(template: Template): readonly Template[] {
  if ('members' in template) return template.members.map(([, one]) => one);
  return 'items' in template ? template.items : [];
}

export const chipsIn = (template: Template): Chip[] =>
  'text' in template
    ? template.text.filter((part) => typeof part !== 'string')
    : innerOf(template).flatMap((one) => chipsIn(one));

/** `customer.name`, `result` or `PAY_KEY` */
export function chipText(chip: Chip): string {
  if ('run' in chip) return 'this run’s key';
  return 'secret' in chip ? chip.secret : chip.path.join('.') || 'result';
}

/** The port's template, or its plain fixed value as one. `undefined` if it has neither. */
export function templateOfPort(node: DagNode, port: string): Template | undefined {
  const fixed = new Map(Object.entries(node.arguments ?? {}));
  return templatesOf(node).get(port) ?? (fixed.has(port) ? templateOf(fixed.get(port)) : undefined);
}

/** A longer list stays one value, since a form would have a row for each item. */
const ITEMS_MAX = 100;

/** A form trims the name of a row, and needs one. */
const isRowName = (name: string): boolean => name !== '' && name === name.trim();

export function templateOf(value: unknown): Template {
  if (typeof value === 'string') return { text: [value] };
  if (Array.isArray(value) && value.length <= ITEMS_MAX)
    return { items: value.map((one) => templateOf(one)) };
  if (!isRecord(value) || !Object.keys(value).every(isRowName)) return { value };
  return { members: Object.entries(value).map(([name, one]) => [name, templateOf(one)]) };
}

/** Such as `order:‹id›`. */
export function templateText(template: Template): string {
  if ('value' in template) return JSON.stringify(template.value);
  if ('items' in template)
    return `[${template.items.map((item) => templateText(item)).join(', ')}]`;
  if ('members' in template)
    return `{ ${template.members.map(([name, one]) => `${name}: ${templateText(one)}`).join(', ')} }`;
  return template.text
    .map((part) => (typeof part === 'string' ? part : `‹${chipText(part)}›`))
    .join('');
}
