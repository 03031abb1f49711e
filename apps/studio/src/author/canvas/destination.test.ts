// What a click in the library adds, and where.
import { describe, expect, test } from 'vitest';
import { NO } from '../../base/blocks/outcomes.ts';
import type { FormBlock } from '../../base/document/forms.ts';
import { APPROVAL } from '../library/blocks.ts';
import { pasteOf, partOf } from './clipboard.ts';
import type { Scene } from './scene.ts';
import { CALLEES, canvasWith, drawn } from './testkit/drawing.ts';
import { added, after, linesIn, placeIn, sceneWith } from './testkit/scenes.ts';

const clicked = (...blocks: FormBlock[]): Scene =>
  blocks.reduce((scene, block) => added(scene, { block }), sceneWith());

const fromTop = ({ cards }: Scene) => cards.toSorted((a, b) => a.y - b.y).map(({ id }) => id);

describe('among blocks', () => {
  test('each comes after the last, in one column', () => {
    const scene = clicked('get', 'add', 'put');
    expect(linesIn(scene)).toEqual(['@start > get', 'add > put', 'get > add']);
    expect(fromTop(scene)).toEqual(['@start', 'get', 'add', 'put']);
    expect(new Set(scene.cards.map(({ x }) => x)).size).toBe(1);
  });

  test('it goes into the line below the selected card, and those below make room', () => {
    const scene = added(clicked('get', 'put'), { block: 'add' }, {}, 'get');
    expect(linesIn(scene)).toEqual(['@start > get', 'add > put', 'get > add']);
    expect(fromTop(scene)).toEqual(['@start', 'get', 'add', 'put']);
  });

  test('one that is dropped below the last comes after that, whatever is selected', () => {
    const scene = clicked('get', 'put');
    const { x, y } = placeIn(scene, 'put');
    expect(
      linesIn(added(scene, { block: 'add' }, { place: { x: x + 96, y: y + 160 } }, 'get')),
    ).toContain('put > add');
  });

  test('an If fills Yes and then No, whose branch stands beside the first and stays on its side', () => {
    const both = added(clicked('if', 'put'), { block: 'make' }, {}, 'if');
    expect(linesIn(both)).toEqual(['@start > if', 'if:No > make', 'if:Yes > put']);
    const longer = added(both, { block: 'get' }, {}, 'make');
    const indents = ['put', 'make', 'get'].map(
      (id) => placeIn(longer, id).x - placeIn(longer, 'if').x,
    );
    expect(indents).toEqual([0, 304, 304]);
  });

  test('after a Respond, the open outcome gets the next block, and without one it comes before the Respond', () => {
    const refused = added(
      clicked('if'),
      { block: 'respond' },
      { link: { ...NO, kind: 'result', node: 'if' } },
    );
    expect(linesIn(added(refused, { block: 'put' }, {}, 'respond'))).toContain('if:Yes > put');
    expect(linesIn(clicked('get', 'respond', 'put'))).toEqual([
      '@start > get',
      'get > put',
      'put > respond',
    ]);
  });

  test('an empty For each takes the next block, and what no box can hold comes after it', () => {
    const filled = added(clicked('each', 'request'), { block: 'put' }, {}, 'send');
    expect(filled.byId.get('each')?.card?.row.map(({ id }) => id)).toEqual(['send', 'put']);
    expect(linesIn(added(filled, APPROVAL, {}, 'put'))).toEqual([
      '@start > each',
      'each > approve',
    ]);
  });

  test('a function gets the value before it, but not the answer of an If or a Put', () => {
    const [withGet, withIf, withPut] = (['get', 'if', 'put'] as const).map((block) =>
      linesIn(added(clicked(block), { function: 'one' })).at(-1),
    );
    expect([withGet, withIf, withPut]).toEqual(['get > one.x', 'if:Yes > one', 'put > one']);
  });

  test('pasted blocks use each other’s fields, and are grey until a line leads to them', () => {
    const form = { block: 'put', key: 'k', value: { $field: 'get' } } as const;
    const scene = added(clicked('get'), { block: 'put', form });
    const { document } = scene.input.sketch;
    const pasted = after(
      scene,
      pasteOf(document, partOf(document, new Set(['get', 'put'])), CALLEES).commands,
    );
    expect(pasted.byId.get('put2')?.card).toMatchObject({
      isReached: false,
      form: { value: { $field: 'get2' } },
    });
    expect(linesIn(pasted)).toEqual(['@start > get', 'get > put', 'get2 > put2']);
  });

  test('a pasted For each is a box again, whose blocks have names of their own', () => {
    const scene = clicked('each', 'put');
    const { document } = scene.input.sketch;
    const pasted = after(scene, pasteOf(document, document, CALLEES).commands);
    expect(pasted.cards.map(({ id, box }) => [id, box]).slice(1)).toEqual([
      ['each', undefined],
      ['put', 'each'],
      ['each2', undefined],
      ['put2', 'each2'],
    ]);
  });
});

describe('among functions', () => {
  const chain = sceneWith(drawn(canvasWith({ a: 'one', b: 'one' }), 'a -> b'));

  test('a further one follows the selection', () => {
    const [afterFirst, afterLast] = ['a', 'b'].map((id) =>
      linesIn(added(chain, { function: 'two' }, {}, id)),
    );
    expect(afterFirst).toEqual(['@start > a', 'a > two.x', 'two > b.x']);
    expect(afterLast).toEqual(['@start > a', 'a > b.x', 'b > two.x']);
  });

  test('without a selection it hangs on the start, right of all others', () => {
    const scene = added(chain, { function: 'two' });
    expect(linesIn(scene)).toEqual(['@start > a', '@start > two', 'a > b.x']);
    expect(placeIn(scene, 'two').x).toBeGreaterThan(placeIn(scene, 'b').x);
  });

  test('one in a line takes its value, and those beyond make room', () => {
    const line = chain.input.sketch.drawing.lines.find(({ to }) => to === 'b')?.key;
    const scene = added(chain, { function: 'two' }, { line, place: { x: 130, y: 8 } });
    expect(linesIn(scene)).toEqual(['@start > a', 'a > two.x', 'two > b.x']);
    expect(['a', 'two', 'b'].map((id) => placeIn(scene, id).x)).toEqual([0, 264, 528]);
  });
});

test('the first block after a wait for a value follows Answered, and the next one Timed out', () => {
  const first = added(added(clicked('get'), { wait: {} }), { block: 'put' });
  expect(linesIn(added(first, { block: 'add' }, {}, 'wait'))).toEqual([
    '@start > get',
    'get > wait',
    'wait:Answered > put',
    'wait:Timed out > add',
  ]);
});
