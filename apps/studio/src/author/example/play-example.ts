/**
 * Plays the example through a drawing, by the rules by which a run takes edges and skips nodes. It sends
 * and writes nothing.
 */
import {
  type DagEdge,
  type DagNode,
  decideNode,
  findCycles,
  isErrorEdge,
  type NodeId,
  type NodeOutcome,
  parseCondition,
  takenEdges,
  topologicalOrder,
} from '@stormglass/core';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { hasOwnCode } from '../../base/blocks/program.ts';
import { sourceName } from '../../base/document/field-edges.ts';
import { originOf } from '../../base/document/form-values.ts';
import { FORM_PORT, FROM_PORTS, storedFormOf } from '../../base/document/forms.ts';
import { chipOfEdge } from '../../base/document/port-chips.ts';
import { checksRequest } from '../../base/document/request-needs.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import type { Sketch } from '../drawing/sketch.ts';
import checkedReceive from '../../base/blocks/code/checked-receive.ts';
import { playParts } from '../../base/blocks/code/parts.ts';
import { failureOnItsWay } from './passed-by.ts';
import { playBox } from './play-box.ts';
import { isOfAllPages, playForm, type PlayContext } from './play-form.ts';
import {
  type CardPreview,
  hasUnknown,
  isUnknown,
  memberAt,
  NO_PREVIEW,
  type Preview,
  TIMED_OUT,
  UNKNOWN,
  type ItemPreview,
} from '../../base/blocks/preview.ts';
import { shownItemOf } from './shown-item.ts';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { type ExampleKeys, withWrites, writesAmong } from './example-keys.ts';
import { asksQuestion } from '../../base/text/wait-outcomes.ts';

export interface Example extends ExampleKeys, Pick<PlayContext, 'startedAtMs'> {
  readonly label: string;
  /** The caller's value for a port; `undefined` if there is none. */
  readonly given: (node: NodeId, port: string) => unknown;
  /** The result that a function, a service or a wait is taken to give; `undefined` if that is not known. */
  readonly known: (card: string) => Pick<CardPreview, 'result' | 'origin'> | undefined;
  /** By box, the place of the shown item. */
  readonly shown: ReadonlyMap<string, number>;
}

type Way = CardPreview['way'];
type Played = Omit<CardPreview, 'way' | 'taken'>;

const NOTHING = { operations: [], ports: new Map<string, unknown>() };
const FAILED = { name: 'Error', type: 'function-failed' };

function* pathsIn(expression: unknown): Generator<readonly string[]> {
  if (!isRecord(expression)) return;
  const { kind, names } = expression;
  if (kind === 'path' && Array.isArray(names)) yield names.map(String);
  else for (const inner of Object.values(expression).flat()) yield* pathsIn(inner);
}

const asksUnknown = ({ when = 'else' }: DagEdge, result: unknown): boolean =>
  pathsIn(parseCondition(when)).some((names) => hasUnknown(memberAt({ result }, names)));

/** The edges that the outcome takes, and those of which it cannot tell. */
function waysOut(
  edges: readonly DagEdge[],
  { result, error, isTimedOut }: Played,
): Map<DagEdge, Way> {
  // The caller gets 400, whatever follows Failed.
  if (error?.isOfCaller === true) return new Map(edges.map((edge) => [edge, 'skipped']));
  if (error?.mayShowAtCommit === true) return new Map(edges.map((edge) => [edge, 'maybe']));
  const outcome: NodeOutcome = error
    ? { status: 'failed', failure: { type: 'function-failed', detail: error.message } }
    : {
        status: 'returned',
        value: JSON.stringify(result),
        ...(isTimedOut === true && { isTimedOut }),
      };
  const open = edges.filter((edge) => !error && isTimedOut !== true && asksUnknown(edge, result));
  const taken = takenEdges(
    edges.filter((edge) => !open.includes(edge)),
    outcome,
  );
  const wayOf = (edge: DagEdge): Way => {
    if (open.includes(edge)) return 'maybe';
    if (!taken.ok || !taken.value.has(edge)) return 'skipped';
    return open.length > 0 && outputKindOf(edge) === 'else' ? 'maybe' : 'runs';
  };
  return new Map(edges.map((edge) => [edge, wayOf(edge)]));
}

/** A wait that nobody has answered in the example gets Yes, or its first choice. */
function playWait(
  node: DagNode,
  ports: Played['ports'],
  given: unknown,
  edges: readonly DagEdge[],
): Played {
  const { id, wait } = node;
  const [answer, question] = [wait?.answer, ports.get('question') ?? null];
  const isTimedOut = given === TIMED_OUT;
  const base = { ...NOTHING, ports, isTimedOut };
  const isCaught = edges.some((edge) => outputKindOf(edge) === 'timeout');
  if (isTimedOut && !isCaught && asksQuestion(node, edges))
    return { ...base, result: UNKNOWN, error: { message: `${id} has timed out.`, at: undefined } };
  if (answer === undefined) return { ...base, result: isTimedOut ? null : given };
  const first = answer === 'yes-no' ? { ok: true } : { choice: answer[0] };
  return { ...base, result: { ...(!isTimedOut && (isRecord(given) ? given : first)), question } };
}

class Play {
  readonly cards = new Map<string, CardPreview>();
  readonly #sketch: Sketch;
  readonly #example: Example;
  readonly #ways = new Map<DagEdge, Way>();
  /** By stored node. */
  readonly #ends = new Map<NodeId, Played & { readonly way: Way }>();
  readonly #into: ReadonlyMap<NodeId, readonly DagEdge[]>;
  readonly #from: ReadonlyMap<NodeId, readonly DagEdge[]>;

  constructor(sketch: Sketch, example: Example) {
    this.#sketch = sketch;
    this.#example = example;
    this.#into = Map.groupBy(sketch.document.edges, ({ to }) => to);
    this.#from = Map.groupBy(sketch.document.edges, ({ from }) => from);
  }

  end(node: NodeId, way: Way, played: Played, card?: Card): ReadonlySet<string> {
    this.#ends.set(node, { ...played, way });
    const edges = this.#from.get(node) ?? [];
    const within = (own: Way): Way => (way === 'runs' || own === 'skipped' ? own : way);
    for (const [edge, own] of waysOut(edges, played)) this.#ways.set(edge, within(own));
    // An outcome without a line is taken too, but only one with a line catches a failure or a timeout.
    const probes = new Map(
      card?.outcomes.map(({ id, output, end }) => [
        { from: node, to: '', ...output },
        { id, end },
      ]),
    );
    const asked = [...probes.keys()].filter(
      (edge) => outputKindOf(edge) !== 'timeout' || probes.get(edge)?.end === undefined,
    );
    const taken = [...waysOut(asked, played)]
      .filter(([, own]) => own !== 'skipped')
      .map(([edge]) => edge);
    const late = [...probes.keys()].filter(
      (edge) => played.isTimedOut === true && outputKindOf(edge) === 'timeout',
    );
    return new Set([...taken, ...late].flatMap((edge) => probes.get(edge)?.id ?? []));
  }

  async playCard(card: Card): Promise<void> {
    const way = card.isReached ? this.#wayOf(card.entry) : 'skipped';
    const played = await this.#play(card, way);
    const preview = {
      ...played,
      way,
      shown: this.#example.shown.get(card.id),
      taken: this.end(card.id, way, played, card),
      ...(played.error && { handlers: this.#handlersOf(card.id) }),
    };
    this.cards.set(card.id, preview);
    const item = shownItemOf(this, card.id);
    for (const [id, cardPreview] of (item?.row.size ? item : played.standIn)?.row ?? [])
      this.cards.set(
        id,
        way === 'runs' && item?.stays === true
          ? cardPreview
          : {
              ...cardPreview,
              way: way === 'skipped' || item?.stays === false ? 'skipped' : 'maybe',
            },
      );
  }

  #handlersOf(node: NodeId): string[] {
    return (this.#from.get(node) ?? [])
      .filter((edge) => isErrorEdge(edge) && this.#ways.get(edge) !== 'skipped')
      .flatMap(({ to }) => this.#sketch.drawing.ownerOf.get(to) ?? []);
  }

  #wayOf(node: NodeId): Way {
    const runs = (counts: (way: Way | undefined) => boolean) =>
      decideNode(
        (this.#into.get(node) ?? []).map((edge) => ({
          ...edge,
          isTaken: counts(this.#ways.get(edge)),
        })),
        (port) => !FROM_PORTS.includes(port) && this.#sketch.possible.isNeeded(node, port),
      ).kind === 'run';
    if (runs((way) => way === 'runs')) return 'runs';
    return runs((way) => way === 'runs' || way === 'maybe') ? 'maybe' : 'skipped';
  }

  /** A card that the example passes by gets what its sources would give. */
  #edgesInto(node: NodeId, way: Way): readonly DagEdge[] {
    return (this.#into.get(node) ?? []).filter(
      (edge) =>
        edge.parameter !== undefined && (way === 'skipped' || this.#ways.get(edge) !== 'skipped'),
    );
  }

  #wholeOf(edge: DagEdge): unknown {
    const { result, error, isTimedOut } = this.#ends.get(edge.from) ?? { result: UNKNOWN };
    // A run that comes this way has an answer, and not the timeout's `null`.
    if (isTimedOut === true && result === null && this.#ways.get(edge) === 'skipped')
      return UNKNOWN;
    if (!isErrorEdge(edge)) return error ? UNKNOWN : result;
    return error ? { ...FAILED, message: error.message, code: UNKNOWN, node: edge.from } : UNKNOWN;
  }

  #portsOf(node: DagNode, way: Way): Played['ports'] {
    const names =
      this.#sketch.callees?.get(node.function ?? (node.dag ? `dag:${node.dag}` : ':wait'))
        ?.parameters ?? [];
    const fixed = Object.entries(node.arguments ?? {}).map(([port, value]): [string, unknown] => {
      const key = memberAt(value, ['$ref']);
      return [port, typeof key === 'string' ? this.#example.read(key) : value];
    });
    const given = names.map((port): [string, unknown] => [
      port,
      this.#example.given(node.id, port),
    ]);
    const brought = this.#edgesInto(node.id, way).map((edge): [string, unknown] => {
      const chip = chipOfEdge(edge);
      return [
        edge.parameter ?? '',
        chip ? memberAt(this.#wholeOf(edge), originOf(chip).names) : UNKNOWN,
      ];
    });
    return new Map([
      ...fixed,
      ...given.filter(([, value]) => value !== undefined),
      ...brought.toReversed(),
    ]);
  }

  #around(node: DagNode, way: Way, answer?: unknown): PlayContext {
    const { from, ofCaller } = storedFormOf(node) ?? {};
    const results = new Map(
      this.#edgesInto(node.id, way).map((edge) => [
        from?.[FROM_PORTS.indexOf(edge.parameter ?? '')] ??
          sourceName(edge.from, isErrorEdge(edge)),
        this.#wholeOf(edge),
      ]),
    );
    // A source that is not before the block is amber already.
    for (const name of from?.filter((one) => one !== null) ?? [])
      if (
        this.#into
          .get(node.id)
          ?.every((edge) => sourceName(edge.from, isErrorEdge(edge)) !== name) !== false
      )
        results.set(name, UNKNOWN);
    const before = this.#sketch.drawing.precedence.before(node.id);
    const writes = [...this.#ends].flatMap(([id, end]) =>
      before.has(id) && !end.error && (way === 'skipped' || end.way !== 'skipped')
        ? writesAmong(end.operations, end.way !== 'maybe')
        : [],
    );
    const { startedAtMs } = this.#example;
    return {
      ...withWrites(this.#example, writes),
      results,
      ofCaller,
      answer,
      item: UNKNOWN,
      startedAtMs,
    };
  }

  async #play(card: Card, way: Way): Promise<Played> {
    const { node, form, id } = card;
    const answerOf = (one: string) => this.#example.known(one) ?? { result: UNKNOWN };
    const known = answerOf(id);
    const nodes = this.#sketch.document.nodes.filter((candidate) =>
      card.nodes.includes(candidate.id),
    );
    const isChanged = nodes.some(
      (candidate) =>
        storedFormOf(candidate) !== undefined && hasOwnCode(candidate, this.#sketch.program),
    );
    if (card.kind === 'wait' && node.each === undefined)
      return {
        ...playWait(node, this.#portsOf(node, way), known.result, this.#from.get(id) ?? []),
        origin: known.origin,
      };
    if (form === undefined || isChanged)
      return { ...NOTHING, ...known, ports: this.#portsOf(node, way) };
    if (form.block === 'each') {
      const list = nodes.find((candidate) => candidate.id === card.entry) ?? node;
      const around = [this.#around(list, way), this.#around(node, way)] as const;
      const given = { around, answerOf, ports: this.#portsOf(node, way) };
      if (known.origin !== 'mock') return playBox(card, form, given);
      return { ...(await playBox(card, { ...form, list: [] }, given)), ...known };
    }
    const around = this.#around(node, way, known.result);
    if (form.block === 'request' && form.pages !== undefined) {
      const played = await playForm(form, { ...around, isAnswerWhole: isOfAllPages(known) });
      return { ...NOTHING, ...played, origin: known.origin };
    }
    const played = await playForm(form, around);
    const isKnown = known.origin === 'mock' || form.block === 'request';
    return { ...NOTHING, ...played, ...(isKnown && !played.error && known) };
  }
}

/** The code knows a whole result by its node, and its chip may have another name. */
function withChipNames(card: CardPreview, sketch: Sketch): CardPreview {
  const { error, items } = card;
  const named = (row: ItemPreview['row']) =>
    new Map([...row].map(([id, one]) => [id, withChipNames(one, sketch)]));
  const own =
    items === undefined
      ? card
      : { ...card, items: items.map((item) => ({ ...item, row: named(item.row) })) };
  if (error?.field === undefined || sketch.card(error.field) === undefined) return own;
  const id = error.field;
  const { name } = chipNameOf({ $field: id }, sketch.program);
  return {
    ...own,
    error: { ...error, message: error.message.replace(`field ${id}`, () => `field ${name}`) },
  };
}

/** The reason why the start lets no block run. */
function refusalAt(receiver: DagNode, request: object): CardPreview['error'] {
  try {
    if (checksRequest(receiver)) checkedReceive(request, receiver.arguments?.[FORM_PORT]);
    return undefined;
  } catch (thrown) {
    const message = thrown instanceof Error ? thrown.message : String(thrown);
    return { message, at: undefined, isOfCaller: true };
  }
}

export async function playExample(sketch: Sketch, example: Example): Promise<Preview> {
  const { document, drawing } = sketch;
  const { receiver, parts } = drawing.start;
  const { label, startedAtMs } = example;
  if (findCycles(document).length > 0) return { ...NO_PREVIEW, label, startedAtMs };
  const play = new Play(sketch, example);
  const given = receiver && example.given(receiver.id, 'request');
  const request = isRecord(given) ? given : undefined;
  const start = { ...NOTHING, result: receiver && (request ? checkedReceive(request) : UNKNOWN) };
  const names = Object.keys(Object(request?.['headers'])).map((name) => name.toLowerCase());
  const all = playParts({ names }, request ?? {});
  const error = receiver && request && refusalAt(receiver, request);
  // The cards of a refused example still show what they would do with its fields.
  const way = error === undefined ? 'runs' : 'skipped';
  if (receiver) play.end(receiver.id, way, start);
  if (parts)
    play.end(parts.id, way, { ...NOTHING, result: isUnknown(start.result) ? UNKNOWN : all });
  play.cards.set(START, { ...start, error, way: 'runs', taken: new Set() });
  for (const id of topologicalOrder(document)) {
    const card = sketch.card(id);
    if (card !== undefined && card.box === undefined) await play.playCard(card);
  }
  const inPath = Object.keys(Object(request?.['params']));
  const hasBody = request === undefined || (request['body'] ?? null) !== null;
  const isForm = /urlencoded|form-data/iu.test(String(all.headers['content-type']));
  const cards = new Map(
    [...play.cards].map(([id, played]) => {
      const [card, named] = [sketch.card(id), withChipNames(played, sketch)];
      const doubt = card && failureOnItsWay(sketch, card, named);
      const isErrorMoot =
        way === 'runs' && named.way === 'skipped' && named.error?.at !== undefined && !doubt;
      return [id, { ...named, doubt, ...(isErrorMoot && { isErrorMoot }) }];
    }),
  );
  return {
    label,
    startedAtMs,
    cards,
    parts: all,
    inPath,
    fieldsFrom: hasBody ? (isForm ? 'form' : 'json') : 'query',
  };
}
