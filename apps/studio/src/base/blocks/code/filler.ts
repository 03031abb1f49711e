/** Makes the value of a port from its template. */
import type { Chip, Template } from '../../document/templates.ts';
import type { Cloud } from './block-cloud.ts';
import { fieldError } from './field-error.ts';

/** By port. */
export type Templates = Readonly<Record<string, Template | undefined>>;

/** @param before the text up to the field */
export type Encode = (text: string, name: string, before: string) => string;

// A port with the value {"$template": true} is made from its entry in templates.
// With encode, each field becomes a text. Without it, a field alone keeps its type.
export function filler(
  templates: Templates,
  sources: Readonly<Record<string, unknown>>,
  cloud: Cloud,
) {
  function valueOf(chip: Chip): unknown {
    if ('secret' in chip) return cloud.secret(chip.secret);
    if ('run' in chip) return cloud.invocation.key;
    const value = chip.path.reduce(memberOf, sources[chip.port]);
    if (value === undefined) throw fieldError(nameOf(chip), 'is missing');
    return value;
  }

  function textOf(chip: Chip): string {
    const value = valueOf(chip);
    if (typeof value !== 'object') return String(value);
    throw fieldError(nameOf(chip), 'is no text or number, and cannot stand in a text');
  }

  function make(template: Template, encode?: Encode): unknown {
    if ('value' in template) return template.value;
    if ('items' in template) return template.items.map((item) => make(item, encode));
    if ('members' in template)
      return Object.fromEntries(template.members.map(([name, one]) => [name, make(one, encode)]));
    const [first, second] = template.text;
    if (!encode && typeof first === 'object' && second === undefined) return valueOf(first);
    let text = '';
    for (const part of template.text) {
      if (typeof part === 'string') text += part;
      else text += encode ? encode(textOf(part), nameOf(part), text) : textOf(part);
    }
    return text;
  }

  return (port: string, given: unknown, encode?: Encode): unknown => {
    const template = templates[port];
    return template && memberOf(given, '$template') === true ? make(template, encode) : given;
  };
}

function nameOf(chip: Chip): string {
  if ('path' in chip) return chip.path.join('.') || 'result';
  return 'secret' in chip ? chip.secret : 'key';
}

function memberOf(holder: unknown, name: string): unknown {
  return Object.getOwnPropertyDescriptor(holder ?? {}, name)?.value;
}
