/** The warnings of an *HTTP request*. Pure. */
import { FIXED_KEY_EFFECT, fixedKeyOfForm } from '../../../document/fixed-key.ts';
import { chipsOf, textPartsOf } from '../../../document/form-values.ts';
import { type FormFinding, type FormOfKind, missingValue } from '../block.ts';
import { hasParameter } from './propose-pages.ts';

function pagesErrorsOf({ pages, url }: FormOfKind<'request'>): FormFinding[] {
  if (pages === undefined || pages.by === 'link') return [];
  const { by, next = [], parameter = '' } = pages;
  if (by === 'cursor' && next.length === 0)
    return [missingValue('pages.next', 'Say which field has the cursor.')];
  if (parameter === '')
    return [missingValue('pages.parameter', 'Say under which name the query takes it.')];
  return by === 'number' && !hasParameter(url, parameter)
    ? [missingValue('url', `Add the first page to the URL, such as \`?${parameter}=1\`.`)]
    : [];
}

export function checkRequest(form: FormOfKind<'request'>): FormFinding[] {
  const { method, url, body } = form;
  const findings = pagesErrorsOf(form);
  const warn = (kind: string, row: string | undefined, ...headline: [string, string]) =>
    findings.push({ severity: 'warning', kind, row, headline });
  const [first, second] = textPartsOf(url) ?? chipsOf(url);
  const isInHost =
    typeof first === 'object' ||
    (second !== undefined && !/^(?:\w+:\/\/)?[^/?#]*[^/?#:][/?#]/u.test(first ?? ''));
  if (isInHost)
    warn(
      'field-in-host',
      'url',
      'A field or a secret cannot be a part of the host.',
      'Type the host and a / before it. For a link to the next page, tick Read all pages. ' +
        'Any other computed URL needs a function.',
    );
  if (body !== undefined && /^(?:GET|HEAD)$/u.test(method))
    warn(
      'body-of-get',
      'body',
      `A ${method} has no body.`,
      'Choose another method, or None for the body.',
    );
  const fixed = fixedKeyOfForm(form);
  if (fixed !== undefined)
    warn(
      'fixed-key',
      undefined,
      `\`${fixed}\` ${FIXED_KEY_EFFECT}`,
      'Put this run’s key or a field in its place.',
    );
  return findings;
}
