// What is drawn is what runs: the lines alone decide which nodes run, whatever chips the forms have.
import {
  type DagEdge,
  decideNode,
  isErrorEdge,
  sinksOf,
  takenEdges,
  topologicalOrder,
} from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Sketch } from '../drawing/sketch.ts';
import { choices, damage, drawLines, fillForms } from './testkit/random-drawing.ts';

const OPTIONS = { url: 'https://service.example/?', prefix: '' };

/** The nodes that run and the failures that are handled, by the server's own rules, if each node ends by `seed`. */
function pathOf({ document: { nodes }, callees }: Sketch, edges: readonly DagEdge[], seed: number) {
  const [taken, ran, failed] = [new Set<DagEdge>(), new Set<string>(), new Set<string>()];
  for (const id of topologicalOrder({ nodes, edges })) {
    const node = nodes.find((one) => one.id === id);
    const into = edges
      .filter(({ to }) => to === id)
      .map((edge) => ({ ...edge, isTaken: taken.has(edge) }));
    const { optional = ['question'] } = callees?.get(node?.function ?? '') ?? {};
    if (decideNode(into, (port) => !optional.includes(port)).kind === 'skip') continue;
    ran.add(id);
    const draw = id
      .split('')
      .reduce((hash, sign) => (hash * 31 + sign.charCodeAt(0) + seed * seed) % 1_009, seed);
    const out = edges.filter(({ from }) => from === id);
    const fails = draw % 3 === 0 && out.some(isErrorEdge);
    const value = JSON.stringify({ ok: draw % 2 === 0, failed: draw % 2 });
    const isTimedOut = node?.wait !== undefined && draw % 5 === 0 ? true : undefined;
    const outcome = fails
      ? { status: 'failed', failure: { type: 'function-failed', detail: '' } }
      : { status: 'returned', value, isTimedOut };
    if (fails) failed.add(id);
    for (const edge of takenEdges(out, outcome).value.keys()) taken.add(edge);
  }
  const handled = [...failed].filter((id) =>
    edges.some((edge) => edge.from === id && taken.has(edge) && ran.has(edge.to)),
  );
  const own = (ids: Iterable<string>) => [...ids].filter((id) => id !== 'request-parts').toSorted();
  return { ran: own(ran), handled: own(handled), sinks: own(sinksOf({ nodes, edges })) };
}

const SEEDS = Array.from({ length: 12 }, (_, seed) => seed);

test('no chip, in a form or in a port, changes which nodes run', () =>
  fc.assert(
    fc.asyncProperty(choices, async (draws) => {
      const drawn = drawLines(draws, true);
      const [bare, lines] = [drawn.drawer.sketch, drawn.drawer.lines];
      await fillForms(drawn, OPTIONS);
      const { sketch } = drawn.drawer;
      expect(drawn.drawer.lines).toEqual(lines);
      for (const seed of SEEDS)
        expect(pathOf(sketch, sketch.document.edges, seed)).toEqual(
          pathOf(bare, bare.document.edges, seed),
        );
    }),
    { numRuns: 40 },
  ));

test('nor after deleting and pasting, which may take its source away', () =>
  fc.assert(
    fc.asyncProperty(choices, async (draws) => {
      const [{ drawer: bare }, drawn] = [drawLines(draws, true), drawLines(draws, true)];
      await fillForms(drawn, OPTIONS);
      const { drawer } = drawn;
      for (const draw of draws.slice(-3)) {
        const grey = drawer.sketch.drawing.cards.filter(({ isReached }) => !isReached);
        for (const one of [bare, drawer]) damage(one, draw);
        const { sketch } = drawer;
        expect(grey.filter(({ id }) => sketch.card(id)?.isReached)).toEqual([]);
        const ids = sketch.drawing.cards.flatMap(({ id, row }) => [
          id,
          ...row.map((one) => one.id),
        ]);
        expect(new Set(ids).size).toBe(ids.length);
        // A pasted card avoids the names that chips still have.
        if (ids.some((id) => bare.sketch.card(id) === undefined)) return;
        expect(drawer.lines).toEqual(bare.lines);
        for (const seed of SEEDS.slice(0, 4))
          expect(pathOf(sketch, sketch.document.edges, seed)).toEqual(
            pathOf(bare.sketch, bare.sketch.document.edges, seed),
          );
      }
    }),
    { numRuns: 25, endOnFailure: true },
  ));
