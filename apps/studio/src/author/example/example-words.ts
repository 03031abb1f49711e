/** The sentence that says what the example will do. Backticks stand around keys and addresses. Pure. */
import { isTimeoutEdge } from '@stormglass/core';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { ANSWERED, continues } from '../../base/blocks/outcomes.ts';
import { isChip } from '../../base/document/form-values.ts';
import { countText } from '../../base/text/format-amount.ts';
import { lostUpdateWarnings } from '../problems/lost-updates.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { dropsPuts, failsAfterPuts, ROLLS_BACK } from '../triggers/rollbacks.ts';
import {
  type CardPreview,
  type PreviewOperation,
  memberAt,
  type Preview,
  readable,
} from '../../base/blocks/preview.ts';
import { stayingOf } from './shown-item.ts';
import { handlingOf } from './failures.ts';
import { isWrite } from './example-keys.ts';
import { levelOf } from '../../base/document/document.ts';

export interface ExampleWords {
  /** Such as `This example`. */
  readonly lead: string;
  readonly rest: string;
  /** The card at which the example fails, if nothing handles that. */
  readonly failing?: string | undefined;
}

const quoted = (text: string): string => `\`${readable(text).replaceAll('`', '’')}\``;

function addressOf({ method, url }: Extract<PreviewOperation, { kind: 'request' }>): string {
  const [host = '', ...path] = url.replaceAll(/^\w+:\/\/|[?#].*$/gsu, '').split('/');
  return quoted(`${method} ${path.join('') === '' ? host : `/${path.slice(-2).join('/')}`}`);
}

const WRITE_VERBS = { put: 'puts', merge: 'merges into', delete: 'deletes' };

/** Such as "puts `order:7`" and "deletes 2 keys". */
function writesText(operations: readonly PreviewOperation[]): string[] {
  return [...Map.groupBy(operations.filter(isWrite), ({ kind }) => kind)].map(([kind, writes]) => {
    const keys = new Set(writes.map(({ key }) => key));
    const [first = ''] = keys;
    return `${WRITE_VERBS[kind]} ${keys.size === 1 ? quoted(first) : countText(keys.size, 'key')}`;
  });
}

/** `for 3 of 24 customers` */
function itemsText(sketch: Sketch, { form }: Card, { items, length }: CardPreview): string {
  const list =
    form?.block === 'each' && isChip(form.list)
      ? chipNameOf(form.list, sketch.program).name
      : 'items';
  const name = /^\p{L}+s$/u.test(list) ? list : 'items';
  if (items === undefined || length !== items.length) return 'for each item';
  const { length: count } = stayingOf(items);
  return count === length
    ? `for ${count === 1 ? 'one item' : `${count} ${name}`}`
    : `for ${count} of ${length} ${name}`;
}

function clausesOf(sketch: Sketch, card: Card, played: CardPreview): string[] {
  const [first] = played.operations;
  if (card.form?.block === 'request' && card.form.pages !== undefined && first?.kind === 'request')
    return [`reads all pages of ${addressOf(first)}`];
  const sent = played.operations.flatMap((operation) => {
    if (operation.kind === 'request') return `sends ${addressOf(operation)}`;
    if (operation.kind === 'find') return `finds the keys under ${quoted(operation.prefix)}`;
    return operation.kind === 'resume'
      ? `resumes ${quoted(`${operation.dag} ${String(operation.name)}`)}`
      : [];
  });
  if (card.kind === 'each') {
    const items = itemsText(sketch, card, played);
    const what = new Set(sent).size > 1 ? `sends ${countText(sent.length, 'request')}` : sent[0];
    return [
      what === undefined
        ? `goes through a list ${items}`.replace('a list for ', '')
        : `${what} ${items}`,
    ];
  }
  if (card.kind === 'wait') {
    if (card.node.wait?.timeoutMs === 0) return [];
    const taken = card.outcomes.filter(({ id }) => played.taken.has(id));
    if (taken.some(({ output }) => isTimeoutEdge(output)))
      return ['times out', ...(taken.some(continues) ? ['continues with null'] : [])];
    const answer = taken.find(({ label }) => !['', 'Done', ANSWERED].includes(label));
    return [answer === undefined ? `waits at ${card.id}` : `waits for ${answer.label}`];
  }
  return sent;
}

/** For each item that fails, the card at which it does. */
const failuresAmong = (box: string, items: CardPreview['items'] = []) =>
  items.flatMap(({ error: ofFilter, row }) =>
    ofFilter === undefined
      ? [...row].flatMap(([id, { way, error }]) => (way === 'runs' && error ? [{ id, error }] : []))
      : [{ id: box, error: ofFilter }],
  );

/** The example also tells of two keys that are drawn differently, and turn out to be one. */
function mayLoseUpdate({ document }: Sketch, operations: readonly PreviewOperation[]): boolean {
  const read = new Set<string>();
  for (const operation of levelOf(document) === 'serializable' ? [] : operations) {
    if (operation.kind === 'get') read.add(operation.key);
    if (operation.kind === 'put' && read.has(operation.key)) return true;
  }
  return false;
}

const CLAUSES_MAX = 3;
const LIST = new Intl.ListFormat('en-GB');

export function exampleWordsOf(
  sketch: Sketch,
  preview: Preview,
  rollbacks = ROLLS_BACK,
): ExampleWords {
  const { cards, hasBlocks } = sketch.drawing;
  if (cards.length === 0)
    return {
      lead: 'A new DAG.',
      rest: sketch.document.triggers?.length
        ? 'Add what comes after its start.'
        : 'Take its first node from the library.',
    };
  const refusal = preview.cards.get(START)?.error?.message;
  if (refusal !== undefined) {
    const [user = START] =
      [...preview.cards].find(([id, { error }]) => id !== START && error?.message === refusal) ??
      [];
    return { lead: 'This example is refused, and nothing runs.', rest: refusal, failing: user };
  }
  const played = [...preview.cards].flatMap(([id, cardPreview]) => {
    const card = id === START ? undefined : sketch.card(id);
    return card === undefined || card.box !== undefined ? [] : { card, ...cardPreview };
  });
  const running = played.filter(({ way }) => way === 'runs');
  const failed = running.find(({ card }) => handlingOf(preview, card.id) === 'unhandled');
  if (failed?.error !== undefined)
    return {
      lead: `This example fails at ${failed.card.id}.`,
      rest: readable(failed.error.message),
      failing: failed.card.id,
    };
  for (const { card, items = [] } of running) {
    const failures = failuresAmong(card.id, items);
    const [first] = failures;
    if (first === undefined) continue;
    const tried = items.filter(({ stays, error }) => stays !== false || error !== undefined);
    return {
      lead: `${failures.length} of ${countText(tried.length, 'item')} would fail at ${first.id}.`,
      rest: readable(first.error.message),
      failing: first.id,
    };
  }
  const code = running.filter(({ card }) => card.form === undefined && card.kind !== 'wait');
  if (!hasBlocks || played.length === 0)
    return { lead: `${countText(cards.length, 'node')}.`, rest: 'Press Run to see what happens.' };
  const status = memberAt(running.find(({ card }) => card.kind === 'respond')?.result, [
    'statusCode',
  ]);
  const waits = running.some(({ card }) => card.kind === 'wait');
  const isDropped = dropsPuts(rollbacks, Number(status)) && !waits;
  const puts = isDropped ? [] : writesText(running.flatMap(({ operations }) => operations));
  const firstPut = running.find(({ operations }) => operations.some(isWrite));
  if (isDropped && firstPut && failsAfterPuts(rollbacks, Number(status)))
    return {
      lead: `The run would fail, since it responds ${Number(status)} after ${firstPut.card.id}.`,
      rest: 'Choose at Respond whether the endpoint keeps the puts.',
    };
  const called = code.length === 1 ? code[0]?.card.id : countText(code.length, 'function');
  const all = running.flatMap((playedCard) => [
    ...(playedCard === code[0] ? [`runs ${called}`] : []),
    ...clausesOf(sketch, playedCard.card, playedCard),
    ...(playedCard === firstPut ? puts : []),
  ]);
  const sends = all.filter((clause) => clause.startsWith('sends'));
  const requests = running
    .flatMap(({ operations }) => operations)
    .filter(({ kind }) => kind === 'request');
  const summed = (clause: string, at: number) => {
    if (all.length <= CLAUSES_MAX || sends.length < 2 || !sends.includes(clause)) return clause;
    return at === all.indexOf(sends[0] ?? '')
      ? `sends ${countText(requests.length, 'request')}`
      : [];
  };
  const clauses = [
    ...all.flatMap(summed),
    ...(typeof status !== 'number' || waits ? [] : [`responds ${status}`]),
  ];
  const open = played.find(({ way }) => way === 'maybe');
  const atRisk = running.find(({ card }) => handlingOf(preview, card.id) === 'unknown');
  const question = atRisk
    ? `the failure of ${atRisk.card.id} is handled`
    : open && `${open.card.id} runs`;
  const doubt = question === undefined ? '' : ` It is not known yet whether ${question}.`;
  const race =
    lostUpdateWarnings(sketch).length > 0 ||
    mayLoseUpdate(
      sketch,
      running.flatMap(({ operations }) => operations),
    )
      ? ' Unless the level is Serializable, two concurrent runs can lose an update.'
      : '';
  const none =
    question === undefined ? 'sends and puts nothing.' : `cannot tell yet whether ${question}.`;
  return {
    lead: 'This example',
    rest: clauses.length === 0 ? `${none}${race}` : `${LIST.format(clauses)}.${doubt}${race}`,
  };
}
