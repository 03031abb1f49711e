// Branches stand side by side, each below its own outcome, on every screen.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { START } from '../../../base/blocks/drawing.ts';
import { NO, YES } from '../../../base/blocks/outcomes.ts';
import { dagChangesOf } from '../../../base/diff/dag-changes.ts';
import { fromDagBody, toDagBody } from '../../../base/document/document.ts';
import { outputId } from '../../../base/document/outputs.ts';
import { type Route, stretchesOf } from '../../../base/graph/route-path.ts';
import { downwardArrangementsOf } from '../../../base/dag-picture/downward.ts';
import { foldedDagOf } from '../../../base/dag-picture/folded-dag.ts';
import type { ShownDag } from '../../../base/dag-picture/use-drawing.ts';
import { APPROVAL } from '../../library/blocks.ts';
import { shownDagOf } from '../../versions/shown-changes.ts';
import { pillWidth } from '../measure/card-geometry.ts';
import { moveCommand } from '../placement.ts';
import { outerCards, type Scene } from '../scene.ts';
import { branchingDags, drawnSteps, PUT, type Step } from '../testkit/branching.ts';
import {
  added,
  after,
  connected,
  crosses,
  placeIn,
  routesIn,
  sceneWith,
  tidied,
} from '../testkit/scenes.ts';

const RUNS = { seed: 7, numRuns: 40 };
const DAGS = fc.sample(branchingDags, RUNS);

const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const pairsOf = <T>(list: readonly T[]) =>
  list.flatMap((a, at) => list.slice(at + 1).map((b) => [a, b] as const));

/** The box around a stretch of a line, with room for the stroke. */
const strokeOf = ({ from, to }: { from: NodePlace; to: NodePlace }): Rect => ({
  x: Math.min(from.x, to.x) - 2,
  y: Math.min(from.y, to.y) - 2,
  width: Math.abs(from.x - to.x) + 4,
  height: Math.abs(from.y - to.y) + 4,
});

/** @param mayCross two stretches at a right angle do not count */
const touch = (a: Route, b: Route, mayCross: boolean): boolean =>
  stretchesOf(a).some((own) =>
    stretchesOf(b).some(
      (other) =>
        overlap(strokeOf(own), strokeOf(other)) &&
        !(mayCross && (own.from.x === own.to.x) !== (other.from.x === other.to.x)),
    ),
  );

function faultsIn(scene: Scene, mayCross = false): string[] {
  const [cards, routes] = [outerCards(scene), routesIn(scene)];
  const lines = scene.input.sketch.drawing.lines.map((line) => ({
    ...line,
    exit: `${line.from} ${outputId(line.output)}`,
    route: routes.get(line.key) ?? [],
  }));
  const labels = cards.flatMap(({ id, x, y, geometry }) =>
    (geometry?.exits ?? [])
      .filter(({ outcome }) => outcome.label !== '')
      .map((exit) => {
        const width = pillWidth(exit.outcome);
        const left = exit.hasLine ? width / 2 : Math.min(24, width / 2);
        const box = { x: x + exit.x - left, y: y + exit.y - 11, width, height: 22 };
        return { ...box, id: `${id} ${exit.outcome.id}` };
      }),
  );
  return [
    ...pairsOf([...cards, ...labels]).flatMap(([a, b]) =>
      overlap(a, b) ? `${a.id} covers ${b.id}` : [],
    ),
    ...lines.flatMap(({ key, route }) =>
      cards.flatMap((card) => (crosses(route, card) ? `${key} passes through ${card.id}` : [])),
    ),
    ...lines.flatMap(({ key, exit, route }) =>
      labels.flatMap((label) =>
        crosses(route, label) === (label.id === exit)
          ? []
          : `${key} is wrong for the label ${label.id}`,
      ),
    ),
    ...pairsOf(lines).flatMap(([a, b]) =>
      a.exit !== b.exit && touch(a.route, b.route, mayCross) ? `${a.key} touches ${b.key}` : [],
    ),
  ];
}

/** The ids of the cards, row by row from the top, and each row from the left. */
const rowsAmong = (boxes: readonly (NodePlace & { id: string })[]): string[][] =>
  [
    ...Map.groupBy(
      boxes.toSorted((a, b) => a.y - b.y || a.x - b.x),
      ({ y }) => y,
    ).values(),
  ].map((row) => row.map(({ id }) => id));

const link = (node: string, output = {}) =>
  ({ link: { ...output, kind: 'result', node } }) as const;

function approval(): Scene {
  let scene = added(added(sceneWith(), { block: 'if' }), APPROVAL, link('if', YES));
  for (const { output } of scene.input.sketch.card('approve')!.outcomes)
    scene = added(scene, { block: 'put' }, link('approve', output));
  return connected(scene, { from: 'if', output: NO }, 'put');
}

const ROUND: Step[] = [PUT, PUT, { kind: 'if', branches: [{ steps: [PUT, PUT] }] }, PUT];

describe('in Edit', () => {
  test('the outcomes of an approval stand side by side, each above its own card', () => {
    const scene = approval();
    expect(rowsAmong(scene.cards)).toEqual([[START], ['if'], ['approve'], ['put', 'put2', 'put3']]);
    const { x, geometry } = scene.byId.get('approve')!;
    const below = geometry!.exits.map((exit) =>
      ['put', 'put2', 'put3'].find((id) => {
        const card = scene.byId.get(id)!;
        return x + exit.x > card.x && x + exit.x < card.x + card.width;
      }),
    );
    expect(below).toEqual(['put', 'put2', 'put3']);
    expect(faultsIn(scene)).toEqual([]);
  });

  test('nothing covers anything, and the lines of two outcomes never touch', () => {
    expect(DAGS.filter(({ cards }) => cards.length > 10).length).toBeGreaterThan(5);
    for (const scene of DAGS) expect([...faultsIn(scene), ...faultsIn(tidied(scene))]).toEqual([]);
  });

  test('a label stands above the card that only its outcome leads to', () => {
    for (const scene of DAGS) {
      const { lines } = scene.input.sketch.drawing;
      for (const { from, output, to } of lines) {
        const { x, y, geometry } = scene.byId.get(from)!;
        const exit = geometry?.exits.find(({ outcome }) => outcome.id === outputId(output));
        const rivals = lines.filter(
          (line) =>
            line.to === to || (line.from === from && outputId(line.output) === outputId(output)),
        );
        if (exit === undefined || rivals.length > 1) continue;
        expect(x + exit.x).toBe(placeIn(scene, to).x + 24);
        expect(y + exit.y).toBeLessThan(placeIn(scene, to).y);
      }
    }
  });

  test('lines that have to cross do so at a right angle, and away from cards and labels', () => {
    const further = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat()), {
      minLength: 3,
      maxLength: 6,
    });
    for (const [at, lines] of fc.sample(further, RUNS).entries()) {
      const scene = lines.reduce((now, [from, outcome, to]) => {
        const { cards } = now.input.sketch.drawing;
        const { id, outcomes } = cards[from % cards.length]!;
        const way = { from: id, output: outcomes[outcome % outcomes.length]?.output };
        return connected(now, way, cards[to % cards.length]!.id);
      }, DAGS[at]!);
      expect(faultsIn(scene, true)).toEqual([]);
    }
  });

  test('Tidy cuts a long DAG into columns only between its branches', () => {
    const scene = tidied(drawnSteps([...ROUND, ...ROUND, ...ROUND, ...ROUND]));
    const { lines } = scene.input.sketch.drawing;
    const cuts = lines.filter(({ from, to }) => placeIn(scene, to).y <= placeIn(scene, from).y);
    expect(cuts.length).toBeGreaterThan(1);
    expect(cuts.map(({ output }) => output.when)).toEqual(cuts.map(() => undefined));
    expect(faultsIn(scene)).toEqual([]);
  });

  test('each edit lays the DAG out again until a card is moved, and Tidy resumes that', () => {
    const insert = (scene: Scene) => added(scene, { block: 'get' }, {}, 'if');
    expect(rowsAmong(insert(approval()).cards).at(-1)).toEqual(['put', 'put2', 'put3']);
    const scene = approval();
    const place = { x: 900, y: 640 };
    const moved = after(scene, [moveCommand(scene, new Map([['put3', place]]))]);
    expect(outerCards(moved).filter(({ id }) => id !== 'put3')).toMatchObject(
      outerCards(scene).flatMap(({ id, x, y, width }) => (id === 'put3' ? [] : { x, y, width })),
    );
    expect(placeIn(insert(moved), 'put3')).toEqual(place);
    expect(rowsAmong(insert(tidied(moved)).cards).at(-1)).toEqual(['put', 'put2', 'put3']);
  });

  test('the layout still follows edits after the DAG has been published and opened again', () => {
    for (const scene of DAGS) {
      const opened = sceneWith(fromDagBody(toDagBody(scene.input.sketch.document)));
      expect(opened.routes.size).toBe(opened.input.sketch.drawing.lines.length);
    }
  });
});

describe('on the other screens', () => {
  /** Returns the arrangements that a screen chooses from, in a wide window and on a phone. */
  function picturesOf(dag: ShownDag, prefersRows: boolean) {
    const { shown, downward } = foldedDagOf(dag);
    const items = shown.nodes.map(({ id }) => ({ id, x: 0, y: 0, sentence: [id, id] as const }));
    const drawing = { items, edges: shown.edges, rowsHeight: 42, labelOf: () => undefined };
    return [2_400, 366].flatMap((room) =>
      downwardArrangementsOf(drawing, downward!, room, prefersRows),
    );
  }

  function expectSameRows(scene: Scene): void {
    const published = { ...toDagBody(scene.input.sketch.document), name: 'dag' };
    const edit = outerCards(scene).flatMap(({ card, x, y }) =>
      card ? { id: card.node.id, x, y } : [],
    );
    const screens = {
      'a run’s page and Step': picturesOf(published, false),
      Live: picturesOf(published, true),
      Changes: picturesOf(shownDagOf(dagChangesOf(published, published, [])), true),
    };
    for (const [screen, pictures] of Object.entries(screens))
      for (const { boxes, form } of pictures) {
        expect(rowsAmong(boxes), `${screen}, ${form}`).toEqual(rowsAmong(edit));
        expect(pairsOf(boxes).filter(([a, b]) => overlap(a, b))).toEqual([]);
      }
  }

  test('Edit, a run’s page, Live, Step and Changes have the same rows in the same order', () => {
    for (const scene of DAGS) expectSameRows(scene);
  });

  test('they follow cards that were moved by hand', () => {
    const scene = approval();
    const [second, third] = [placeIn(scene, 'put2'), placeIn(scene, 'put3')];
    const swapped = new Map([
      ['put2', third],
      ['put3', second],
    ]);
    expectSameRows(after(scene, [moveCommand(scene, swapped)]));
    expectSameRows(after(scene, [moveCommand(scene, new Map([['put2', { ...second, y: 720 }]]))]));
  });
});

describe('a DAG of functions', () => {
  const begun = added(sceneWith(), { function: 'one' });

  test('a diamond takes a function after the first, one beside that, and a join', () => {
    const forked = added(
      added(begun, { function: 'one' }, {}, 'one'),
      { function: 'one' },
      link('one'),
    );
    expect(placeIn(forked, 'one2').y).toBeLessThan(placeIn(forked, 'one3').y);
    const open = added(forked, { function: 'two' }, {}, 'one2');
    const scene = connected(open, { from: 'one3' }, 'two', 'y');
    const [first, upper, lower, last] = ['one', 'one2', 'one3', 'two'].map((id) =>
      placeIn(scene, id),
    );
    expect([first.x < upper.x, upper.x === lower.x, lower.x < last.x]).toEqual([true, true, true]);
    expect(upper.y).toBeLessThan(lower.y);
  });

  test('its branches are in the order of their outcomes, whichever was drawn first', () => {
    let scene = added(begun, APPROVAL, link('one'));
    const outputs = scene.input.sketch.card('approve')!.outcomes.map(({ output }) => output);
    for (const at of [1, 2, 0])
      scene = added(scene, { function: 'none' }, link('approve', outputs[at]));
    const tops = ['none3', 'none', 'none2'].map((id) => placeIn(scene, id).y);
    expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  });

  test('it turns downward with its first block', () => {
    const scene = added(added(begun, { function: 'one' }, {}, 'one'), { block: 'put' });
    expect(rowsAmong(scene.cards)).toEqual([[START], ['one'], ['one2'], ['put']]);
  });
});
