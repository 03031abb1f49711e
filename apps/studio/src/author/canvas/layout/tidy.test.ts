// Random drawings, before and after Tidy.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromDagBody } from '../../../base/document/document.ts';
import { connectCommands } from '../../drawing/line-edits.ts';
import { APPROVAL } from '../../library/blocks.ts';
import type { Addition } from '../destination.ts';
import { frameAround, holds } from '../note-geometry.ts';
import { framesOf } from '../placement.ts';
import { outerCards, type Scene } from '../scene.ts';
import {
  added,
  after,
  crosses,
  routesIn,
  sceneWith,
  tidied,
  tryAdding,
} from '../testkit/scenes.ts';
import { boundsOf } from '../viewport.ts';

/** The room on the canvas in a window of 1440 by 900 pixels. */
const SHAPE = { width: 1_352, height: 680 };

function crossingsIn(scene: Scene): string[] {
  const routes = routesIn(scene);
  return scene.input.sketch.drawing.lines.flatMap(({ key }) => {
    const route = routes.get(key);
    if (route === undefined) return `${key} has no route`;
    return outerCards(scene).flatMap((card) =>
      crosses(route, card) ? `${key} crosses ${card.id}` : [],
    );
  });
}

const additions = fc.constantFrom<Addition>(
  ...(['get', 'put', 'request', 'if', 'if', 'each', 'respond'] as const).map((block) => ({
    block,
  })),
  APPROVAL,
  { function: 'two' },
);
const steps = fc.array(fc.tuple(additions, fc.nat(), fc.nat(), fc.option(fc.nat(), { freq: 2 })), {
  minLength: 4,
  maxLength: 24,
  size: 'max',
});

/** Each step adds a card at some outcome, and may draw a further line to it. */
const drawings = steps.map((all) =>
  all.reduce(
    (scene, [what, from, outcome, other]) => {
      const { cards } = scene.input.sketch.drawing;
      const pick = (at: number) => cards.at(-1 - (at % Math.min(cards.length, 6)));
      const source = pick(from);
      const output = source?.outcomes[outcome % source.outcomes.length]?.output;
      const made = tryAdding(
        scene,
        what,
        output ? { link: { ...output, kind: 'result', node: source.id } } : {},
      );
      if (typeof made === 'string') return scene;
      const line =
        other === null
          ? []
          : connectCommands(made.scene.input.sketch, { from: pick(other)?.id ?? '' }, made.id, 'y');
      return typeof line === 'string' ? made.scene : after(made.scene, line);
    },
    added(sceneWith(), { block: 'get' }),
  ),
);

test('no line crosses a card, as blocks are added and after Tidy', () => {
  let detours = 0;
  fc.assert(
    fc.property(drawings, (scene) => {
      expect([crossingsIn(scene), crossingsIn(tidied(scene))]).toEqual([[], []]);
      detours += [...routesIn(tidied(scene)).values()].filter(({ length }) => length > 4).length;
    }),
    { numRuns: 10 },
  );
  expect(detours).toBeGreaterThan(0);
});

test('no line crosses a function after Tidy, with or without a run', () => {
  const ids = Array.from({ length: 12 }, (_, at) => `n${at}`);
  const edge = fc
    .tuple(
      fc.subarray(ids, { minLength: 2, maxLength: 2 }),
      fc.constantFrom('x', 'y', undefined),
      fc.constantFrom(undefined, undefined, 'error'),
    )
    .map(([[from = '', to = ''], parameter, when]) => ({ from, to, parameter, when }));
  fc.assert(
    fc.property(fc.array(edge, { minLength: 6, maxLength: 20 }), fc.boolean(), (edges, hasRun) => {
      const document = fromDagBody({ nodes: ids.map((id) => ({ id, function: 'two' })), edges });
      expect(crossingsIn(tidied(sceneWith(document, hasRun)))).toEqual([]);
    }),
    { numRuns: 12 },
  );
});

const chainOf = (length: number): Scene =>
  Array.from({ length }).reduce<Scene>(
    (scene, _, at) => added(scene, { block: at % 6 === 2 ? 'if' : 'put' }),
    sceneWith(),
  );

test('25 blocks fit at a zoom that keeps their chips, and a few stay in one column', () => {
  const { width, height } = boundsOf(tidied(chainOf(25)));
  expect(Math.min(SHAPE.width / width, SHAPE.height / height)).toBeGreaterThan(0.66);
  expect(new Set(tidied(chainOf(6)).cards.map(({ x }) => x)).size).toBe(1);
});

test('in one column every line is straight, also past pills', () => {
  const blocks = (['if', 'each', 'request'] as const).reduce(
    (scene, block) => added(scene, { block }),
    sceneWith(),
  );
  const scene = added(added(blocks, APPROVAL), { block: 'put' });
  expect([...routesIn(scene).values()].map(({ length }) => length)).toEqual([2, 2, 2, 2]);
});

test('Tidy keeps the cards of a frame together, and no other in it', () => {
  const scene = chainOf(20);
  const members = scene.cards.slice(6, 12);
  const framed = tidied(
    after(scene, [{ type: 'set-note', id: 1, text: 'Ship', ...frameAround(members) }]),
  );
  const held = framed.cards.filter((card) => holds(framesOf(framed)[0]!, card));
  expect(held.map(({ id }) => id)).toEqual(members.map(({ id }) => id));
  expect(held[0]).not.toMatchObject({ x: members[0]?.x, y: members[0]?.y });
});
