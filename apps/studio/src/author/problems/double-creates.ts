/** Finds the drawings that look a record up at a service, and create it if it is not there. Pure. */
import { dagBody, type HttpTrigger } from '@stormglass/contract';
import type { RunLimit } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import { isFieldChip, originOf, textPartsOf } from '../../base/document/form-values.ts';
import { chipsInForm } from '../../base/document/forms.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { comesBefore, sourcesBehind } from '../drawing/card-keys.ts';
import type { CardFinding } from '../drawing/finding.ts';
import { PARTS } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { parametersIn, pathStep, takesBody } from '../../base/document/request-paths.ts';
import type { OutsideContext } from './context.ts';

/** The method, and the URL without its query and a final slash. A chip stands there as `*`. */
function addressOf({ form }: Card) {
  if (form?.block !== 'request') return undefined;
  const text = textPartsOf(form.url)?.map((part) => (typeof part === 'string' ? part : '*'));
  const [host = '', ...path] = (text ?? [])
    .join('')
    .replaceAll(/^\w+:\/\/|\/?(?:[?#].*)?$/gsu, '')
    .split('/');
  return host === '' ? undefined : { method: form.method, host, path: `/${path.join('/')}/` };
}

/** Whether `create` is a POST that depends on whether `lookUp` has found something. */
function createsAfter(sketch: Sketch, lookUp: Card, create: Card): boolean {
  const [asked, posted] = [addressOf(lookUp), addressOf(create)];
  if (asked === undefined || posted?.method !== 'POST' || asked.host !== posted.host) return false;
  const isOfCollection = asked.path.startsWith(posted.path);
  const isSearch = asked.method === 'POST' && isOfCollection && asked.path !== posted.path;
  if ((asked.method !== 'GET' && !isSearch) || !comesBefore(sketch, lookUp, create)) return false;
  const leadsToCreate = (card: Card | undefined) =>
    card !== undefined && (card === create || comesBefore(sketch, card, create));
  // A service answers 404 for a record that it does not have.
  const followsFailure = sketch.drawing.lines.some(
    ({ from, to, output }) =>
      from === lookUp.id && outputKindOf(output) === 'error' && leadsToCreate(sketch.card(to)),
  );
  const tests = [...sketch.drawing.cardById.values()].flatMap((card) =>
    card.form?.block === 'if' && leadsToCreate(card)
      ? card.form.conditions.filter(({ left, right = null }) =>
          sourcesBehind(sketch, card, [left, right]).includes(lookUp),
        )
      : [],
  );
  return isOfCollection
    ? followsFailure || tests.length > 0
    : tests.some(({ test, right }) => test.endsWith('empty') || right === 0);
}

/** The fields of the run's request that a block uses, each with its path in the run's arguments. */
function requestFieldsOf({ drawing }: Sketch, { form }: Card, route: HttpTrigger | undefined) {
  const { receiver } = drawing.start;
  if (form === undefined || receiver === undefined) return [];
  const partOf = (name = '') => {
    if (parametersIn(route?.path ?? '').includes(name)) return 'params';
    return takesBody(route?.method ?? 'POST') ? 'body' : 'query';
  };
  return chipsInForm(form)
    .filter(isFieldChip)
    .map(originOf)
    .filter(({ node, names }) => (node === receiver.id || node === PARTS) && names.length > 0)
    .map(({ node, names }) => {
      const steps = node === PARTS ? names : [partOf(names[0]), ...names];
      const key = `${receiver.id}.request${steps.map((step) => pathStep(step)).join('')}`;
      return { name: steps.slice(1).join('.'), key };
    });
}

function warningOf(
  sketch: Sketch,
  lookUp: Card,
  create: Card,
  route: HttpTrigger | undefined,
): CardFinding | [] {
  const { cardById } = sketch.drawing;
  const box = lookUp.box === create.box ? sketch.card(create.box) : undefined;
  // Its claims already keep two runs from taking the same item.
  if (box?.form?.block === 'each' && box.form.onlyNew !== undefined) return [];
  // A field that only the look-up has, such as a page size, may differ between two runs for one record.
  const sent = new Set(requestFieldsOf(sketch, create, route).map(({ key }) => key));
  const asked = requestFieldsOf(sketch, lookUp, route);
  const field = asked.find(({ key }) => sent.has(key));
  const waitsBetween = [...cardById.values()].some(
    (card) =>
      card.kind === 'wait' &&
      comesBefore(sketch, lookUp, card) &&
      comesBefore(sketch, card, create),
  );
  const limits = sketch.document.limits ?? [];
  const isLimited = limits.some(
    ({ concurrent, key, whileSuspended }) =>
      concurrent === 1 &&
      (key === undefined || asked.some((used) => used.key === key)) &&
      (whileSuspended === true || !waitsBetween),
  );
  const limit: RunLimit = {
    ...(field && { key: field.key }),
    concurrent: 1,
    ...(waitsBetween && { whileSuspended: true }),
  };
  const commands: Command[] = isLimited ? [] : [{ type: 'configure', limits: [...limits, limit] }];
  if (box !== undefined && box.node.concurrency !== 1) {
    const options = { ...optionsOf(box.node), concurrency: 1 };
    commands.push({ type: 'set-options', id: box.node.id, options });
  }
  if (commands.length === 0) return [];
  const label = `One ${box ? 'item' : 'run'} at a time${field ? ` for each ${field.name}` : ''}`;
  const isFull = !isLimited && !dagBody.shape.limits.safeParse([...limits, limit]).success;
  const effect = route === undefined ? '' : ' With a run limit, the second caller gets 429.';
  return {
    severity: 'warning',
    kind: 'double-create',
    card: create.id,
    headline: [
      `Two ${box ? 'items or runs' : 'runs'} at once can both create the record.`,
      `Both may find nothing at ${lookUp.id}.${effect}`,
    ],
    fixes: isFull ? [] : [{ label, edit: () => commands }],
  };
}

/** No consistency level prevents this race, because the record is not in the store. */
export function doubleCreateWarnings(
  sketch: Sketch,
  triggers: OutsideContext['triggers'],
): CardFinding[] {
  const requests = [...sketch.drawing.cardById.values()].filter(({ kind }) => kind === 'request');
  const route = triggers.find(({ http }) => http !== undefined)?.http;
  return requests.flatMap((create) => {
    const lookUp = requests.find((card) => card !== create && createsAfter(sketch, card, create));
    return lookUp === undefined ? [] : warningOf(sketch, lookUp, create, route);
  });
}
