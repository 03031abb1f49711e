/** The warnings of an *HTTP request*. Pure. */
import { FIXED_KEY_EFFECT, fixedKeyOfForm } from '../../../document/fixed-key.ts';
import { chipsOf, textPartsOf } from '../../../document/form-values.ts';
import { type FormFinding, type FormOfKind, missingValue } from '../block.ts';
import { isWayUnknown } from './page-ends.ts';

function pagesFindingsOf({ pages }: FormOfKind<'request'>): FormFinding[] {
  if (pages === undefined) return [];
  const { by, next, parameter = '', isTested } = pages;
  if (by === 'link' ? next?.length === 0 : /^(?:cursor|last-item)$/u.test(by) && !next?.length)
    return [missingValue('pages.next', 'Say which field leads to the next page.')];
  if (by !== 'link' && parameter === '')
    return [missingValue('pages.parameter', 'Say under which name the request carries it.')];
  if (isTested) return [];
  const headline = isWayUnknown(pages)
    ? ([
        'The way to the next page is not known, and so is untested.',
        'A run fails unless its page says that it is the last. Choose the way, or press Send it while the list has two pages.',
      ] as const)
    : ([
        'The way to the next page is untested.',
        'Press Send it while the list has a second page.',
      ] as const);
  return [{ severity: 'warning', kind: 'untested-pages', row: 'pages.by', headline }];
}

export function checkRequest(form: FormOfKind<'request'>): FormFinding[] {
  const { method, url, body } = form;
  const findings = pagesFindingsOf(form);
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
