/** Finds the typed texts of a request that look like tokens, and puts secrets in their place. Pure. */
import type { Part, Template } from '../../../base/document/templates.ts';
import { hostOf } from '../../library/request-hosts.ts';
import { type BlockForm, partsOf } from './block-form.ts';

export interface Token {
  /** Such as `the header Authorization`. */
  readonly place: string;
  readonly value: string;
  /** A free name for its secret. */
  readonly secret: string;
}

/** A name only leads to an offer, which the user can decline. */
const CREDENTIAL =
  /auth(?!or\b)|token|secret|passw|cookie|(?:^|api|access|subscription|[_-])key$/iu;
const isCredential = (name: string): boolean => CREDENTIAL.test(name) && !/idempot/iu.test(name);

type Replace = (place: string, value: string) => Part;

function inValue(place: string, template: Template, replace: Replace): Template {
  const [only, ...others] = partsOf(template).filter((part) => part !== '');
  const [, scheme = '', value] =
    (typeof only === 'string' && /^([A-Za-z]+ +)?(\S.*)$/u.exec(only.trim())) || [];
  return value === undefined || others.length > 0
    ? template
    : { text: [scheme, replace(place, value)] };
}

function inMembers(noun: string, template: Template, replace: Replace): Template {
  if (!('members' in template)) return template;
  return {
    members: template.members.map(([name, one]) => [
      name,
      isCredential(name) && 'text' in one
        ? inValue(`the ${noun} ${name}`, one, replace)
        : inMembers(noun, one, replace),
    ]),
  };
}

const inQuery = (text: string, replace: Replace): Part[] =>
  text.split(/([?&][^=&#]+=[^&#]+)/u).flatMap((piece, at) => {
    const [, name = '', value = ''] = /^.([^=]+)=(.*)$/su.exec(piece) ?? [];
    if (at % 2 === 0 || !isCredential(name)) return piece;
    const decoded = new URLSearchParams(`a=${value}`).get('a') ?? value;
    const part = replace(`${name} in the URL`, decoded);
    return typeof part === 'string' ? piece : [piece.slice(0, name.length + 2), part];
  });

function replaced(form: BlockForm, replace: Replace): BlockForm {
  const change = (port: string, template: Template): Template => {
    if (port === 'headers' || port === 'body')
      return inMembers(port === 'body' ? 'field' : 'header', template, replace);
    if (port !== 'url') return template;
    return {
      text: partsOf(template).flatMap((part) =>
        typeof part === 'string' ? inQuery(part, replace) : part,
      ),
    };
  };
  return new Map(Array.from(form, ([port, one]) => [port, one && change(port, one)]));
}

/** @param taken the names of the space's secrets */
export function tokensIn(form: BlockForm, taken: readonly string[]): Token[] {
  const service = /(?:^|\.)([a-z][\w-]*)\.[a-z]+(?::\d+)?$/u.exec(
    hostOf(form.get('url')) ?? '',
  )?.[1];
  const stem = `${(service ?? 'api').toUpperCase().replaceAll('-', '_').slice(0, 40)}_TOKEN`;
  const tokens: Token[] = [];
  replaced(form, (place, value) => {
    const names = new Set([...taken, ...tokens.map(({ secret }) => secret)]);
    let secret = stem;
    for (let count = 2; names.has(secret); count += 1) secret = `${stem}${count}`;
    tokens.push({ place, value, secret });
    return value;
  });
  return tokens;
}

export const withSecrets = (form: BlockForm, tokens: readonly Token[]): BlockForm =>
  replaced(form, (place, value) => {
    const token = tokens.find((one) => one.place === place && one.value === value);
    return token === undefined ? value : { secret: token.secret };
  });
