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
import { describe, expect, test } from 'vitest';
import { drawingOf } from '../../base/blocks/drawing.ts';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { faultsOf } from '../drawing/faults.ts';
import { portFieldCommands } from '../drawing/form-edits.ts';
import { connectCommands } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';
import { choices, damage, drawLines, fillForms } from './testkit/random-drawing.ts';
import { cases } from './testkit/cases.ts';

const OPTIONS = { url: 'https://service.example/?', prefix: '' };

/** The nodes that run and the failures that are handled, by the server's own rules, if each node ends by `seed`. */
function pathOf({ document: { nodes }, callees }: Sketch, edges: readonly DagEdge[], seed: number) {
  const [taken, ran, failed] = [new Set<DagEdge>(), new Set<string>(), new Set<string>()];
  for (const id of topologicalOrder({ nodes, edges })) {
    const node = nodes.find((candidate) => candidate.id === id);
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

const portEdgesOf = ({ sketch }, node, port) =>
  JSON.stringify(
    sketch.document.edges.filter(({ to, parameter }) => to === node && parameter === port),
  );

/** One drawing twice: with its lines alone, and with its forms and ports filled. */
async function withAndWithoutChips(draws) {
  const [{ drawer: bare }, drawn] = [drawLines(draws, true), drawLines(draws, true)];
  const { lines } = bare;
  await fillForms(drawn, OPTIONS);
  const { drawer } = drawn;
  // A line into a port is shown as a chip while other lines imply it, and a new chip replaces it. The old
  // chip may lack a value in some runs, which the editor reports as a problem, so it cannot be the reference.
  for (const { to, parameter = '' } of bare.sketch.drawing.portChips)
    if (portEdgesOf(bare, to, parameter) !== portEdgesOf(drawer, to, parameter))
      bare.edit(portFieldCommands(bare.sketch, to, parameter, undefined));
  return { bare, drawer, lines };
}

const SEEDS = Array.from({ length: 12 }, (_, seed) => seed);

test('no chip, in a form or in a port, changes which nodes run', () =>
  fc.assert(
    fc.asyncProperty(choices, async (draws) => {
      const { bare, drawer, lines } = await withAndWithoutChips(draws);
      const { sketch } = drawer;
      expect(drawer.lines).toEqual(lines);
      for (const seed of SEEDS)
        expect(pathOf(sketch, sketch.document.edges, seed)).toEqual(
          pathOf(bare.sketch, bare.sketch.document.edges, seed),
        );
    }),
    { numRuns: cases(40) },
  ));

test('no chip changes which nodes run after deleting and pasting, which may remove its source', () =>
  fc.assert(
    fc.asyncProperty(choices, async (draws) => {
      const { bare, drawer } = await withAndWithoutChips(draws);
      for (const draw of draws.slice(-3)) {
        const grey = drawer.sketch.drawing.cards.filter(({ isReached }) => !isReached);
        for (const target of [bare, drawer]) damage(target, draw);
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
        // The editor neither runs nor publishes a drawing in which a required port may lack its field.
        if (
          faultsOf(sketch).some(({ kind, row }) => kind === 'or-else' && row?.startsWith('port:'))
        )
          continue;
        for (const seed of SEEDS.slice(0, 4))
          expect(pathOf(sketch, sketch.document.edges, seed)).toEqual(
            pathOf(bare.sketch, bare.sketch.document.edges, seed),
          );
      }
    }),
    { numRuns: cases(25), endOnFailure: true },
  ));

describe('a line from `a` into a port of `f`, beside another way between them,', () => {
  function drawn(callee: string) {
    const drawer = new Drawer();
    drawer.add('a', BLANK_FORMS.put);
    drawer.add('f', { function: callee }, { kind: 'after', from: 'a', port: 'x' });
    return drawer;
  }

  test.each(['needs', 'wrap'])('is hidden if %s runs in the same cases without it', (callee) => {
    const drawer = drawn(callee);
    drawer.add('ok', BLANK_FORMS.if, 'a');
    drawer.connect('ok Yes', 'f');
    expect(drawer.lines).not.toContain('a > f.x');
  });

  test.each(['needs', 'wrap'])('stays if that way to %s begins with a failure', (callee) => {
    const drawer = drawn(callee);
    drawer.add('log', BLANK_FORMS.put, { kind: 'after', from: 'a', output: FAILED });
    drawer.connect('log', 'f');
    expect(drawer.lines).toContain('a > f.x');
    drawer.connect('@start', 'f');
    expect(drawer.lines).toContain('a > f.x');
  });

  test('stays if it keeps a third way from starting the card', () => {
    const drawer = new Drawer();
    drawer.add('ok', BLANK_FORMS.if);
    drawer.add('a', BLANK_FORMS.put, 'ok Yes');
    drawer.add('f', { function: 'needs' }, { kind: 'after', from: 'a', port: 'x' });
    drawer.add('b', BLANK_FORMS.put, 'a');
    drawer.connect('b', 'f');
    expect(drawer.lines).not.toContain('a > f.x');
    drawer.connect('ok No', 'f');
    expect(drawer.lines).toContain('a > f.x');
  });

  test('stays if it starts the card by itself', () => {
    const drawer = drawn('wrap');
    drawer.add('ok', BLANK_FORMS.if, 'a');
    drawer.add('b', BLANK_FORMS.put, 'ok Yes');
    drawer.connect('b', 'f', 'y');
    expect(drawer.lines).toContain('a > f.x');
    // The picture of a run does not know which ports are optional.
    expect([...drawingOf(drawer.sketch.document).portChips]).toEqual([]);
  });
});

test('no line that is hidden changes which nodes run, or is missing from a copy of all cards', () =>
  fc.assert(
    fc.property(choices, (draws) => {
      const { drawer, pick } = drawLines(draws, true);
      const { cards } = drawer.sketch.drawing;
      for (const { id, node } of cards.filter(({ kind }) => kind === 'function'))
        for (const port of node.function === 'wrap' ? ['x', 'y'] : ['x'])
          drawer.edit(connectCommands(drawer.sketch, { from: pick(cards).id }, id, port));
      const { sketch } = drawer;
      const { edges } = sketch.document;
      const shown = edges.filter(
        (edge) => !sketch.drawing.portChips.has(edge) || edge.required === false,
      );
      for (const seed of SEEDS)
        expect(pathOf(sketch, shown, seed).ran).toEqual(pathOf(sketch, edges, seed).ran);
      const between = edges.filter(({ from }) => from !== 'request');
      expect(drawer.copy(...cards.map(({ id }) => id)).edges).toEqual(between);
    }),
    { numRuns: cases(60) },
  ));
