/** Random DAGs with branches, drawn card by card as in the editor. */
import fc from 'fast-check';
import { START } from '../../../base/blocks/drawing.ts';
import { FAILED } from '../../../base/blocks/outcomes.ts';
import type { WayOut } from '../../drawing/line-edits.ts';
import { APPROVAL } from '../../library/blocks.ts';
import type { Addition } from '../destination.ts';
import type { Scene } from '../scene.ts';
import { BLANK_FORMS } from '../../edits/testkit/blank-forms.ts';
import { after, connected, sceneWith, tryAdding } from './scenes.ts';

export interface Step {
  readonly kind: 'put' | 'function' | 'each' | 'if' | 'wait' | 'fails' | 'parallel';
  /** The steps behind each outcome. Those for which the card has no outcome are ignored. */
  readonly branches: readonly Branch[];
}

interface Branch {
  readonly steps: readonly Step[];
  /** It does not lead on to the step after its fork. */
  readonly ends?: boolean;
}

const put = (key: string): Addition => ({ block: 'put', form: { block: 'put', key, value: 1 } });

function additionOf({ kind }: Step, count: number): Addition {
  if (kind === 'wait') return APPROVAL;
  if (kind === 'function') return { function: 'none' };
  if (kind === 'each') return { block: 'each', form: { ...BLANK_FORMS.each, list: [1, 2] } };
  if (kind !== 'if') return put(`order:${count}`);
  const conditions = [{ left: count, test: 'is', right: count - (count % 2) }] as const;
  return { block: 'if', form: { block: 'if', match: 'all', conditions } };
}

/** Draws the steps one after the other. The branches of a step join at the next one. */
export function drawnSteps(steps: readonly Step[]): Scene {
  let scene = sceneWith();
  function add(what: Addition, to: Parameters<typeof tryAdding>[2]): string {
    const made = tryAdding(scene, what, to);
    if (typeof made === 'string') throw new Error(made);
    ({ scene } = made);
    return made.id;
  }
  function drawStep(step: Step, [first, ...others]: readonly WayOut[]): readonly WayOut[] {
    if (first === undefined) return [];
    const id = add(additionOf(step, scene.cards.length), {
      link: { ...first.output, kind: 'result', node: first.from },
    });
    for (const way of others) scene = connected(scene, way, id);
    if (step.kind === 'each') add(put('item'), { box: id });
    if (step.kind === 'fails')
      scene = after(scene, [{ type: 'set-output', node: id, after: FAILED }]);
    const ways = (scene.input.sketch.card(id)?.outcomes ?? []).map(({ output }) => ({
      from: id,
      output,
    }));
    const forks = step.kind === 'parallel' ? [...ways, ...ways] : ways;
    if (forks.length === 1 || step.kind === 'each') return forks.slice(0, 1);
    return forks.flatMap((way, at) => {
      const { steps: own = [], ends = false } = step.branches[at] ?? {};
      const open = drawAll(own, [way]);
      return ends && at > 0 ? [] : open;
    });
  }
  const drawAll = (some: readonly Step[], ways: readonly WayOut[]): readonly WayOut[] =>
    some.reduce((open, step) => drawStep(step, open), ways);
  drawAll(steps, [{ from: START }]);
  return scene;
}

function stepsAt(depth: number): fc.Arbitrary<Step[]> {
  const plain = fc.record({
    kind: fc.constantFrom('put', 'put', 'put', 'function', 'each'),
    branches: fc.constant([]),
  });
  if (depth === 2) return fc.array(plain, { maxLength: 1 });
  const branch = fc.record({ steps: stepsAt(depth + 1), ends: fc.boolean() });
  const fork = fc.record({
    kind: fc.constantFrom('if', 'if', 'wait', 'fails', 'parallel'),
    branches: fc.array(branch, { minLength: 3, maxLength: 3 }),
  });
  const length = depth === 0 ? { minLength: 1, maxLength: 2 } : { maxLength: 2 };
  return fc.array(depth === 0 ? fork : fc.oneof(plain, plain, fork), length);
}

export const PUT: Step = { kind: 'put', branches: [] };

/** Nested *If*s, waits with three outcomes, error branches, parallel branches, joins, boxes and functions. */
export const branchingDags = stepsAt(0).map((steps) => drawnSteps([...steps, PUT]));
