/** Scenes without a browser, and cards added to them as the library adds them. */
import { assert, type NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import type { Command } from '../../../base/document/command.ts';
import { type DagDocument, EMPTY_DOCUMENT } from '../../../base/document/document.ts';
import { FORM_FUNCTIONS } from '../../../base/document/forms.ts';
import type { Selection } from '../../../base/document/selection-store.ts';
import { currentDocument, perform, startHistory } from '../../../base/document/undo-history.ts';
import { addCommands } from '../../drawing/card-edits.ts';
import { BLANK_FORMS } from '../../edits/testkit/blank-forms.ts';
import type { FunctionOfBlock } from '../../drawing/form-edits.ts';
import { connectCommands, type WayOut } from '../../drawing/line-edits.ts';
import { Sketch } from '../../drawing/sketch.ts';
import { BY_HAND } from '../measure/start-rows.ts';
import { type Addition, completed, whereOf } from '../destination.ts';
import type { Destination } from '../interaction-store.ts';
import { isLaidOutDownward } from '../../../base/graph/card-graph.ts';
import { type Route, stretchesOf } from '../../../base/graph/route-path.ts';
import { tidyLayout } from '../../../base/graph/tidy-layout.ts';
import { layoutFollowerOf } from '../layout/follow-edits.ts';
import { layoutRequestOf } from '../layout/request-layout.ts';
import { tidyCommandsOf } from '../layout/tidy.ts';
import { routeWires } from '../routing/route-wires.ts';
import { nextPlace, roomCommands } from '../placement.ts';
import { obstaclesOf, type Scene, sceneAfter, sceneOf, wireOf } from '../scene.ts';
import { CALLEES } from './drawing.ts';

export const sceneWith = (document: DagDocument = EMPTY_DOCUMENT, hasRun = false): Scene =>
  sceneOf({ sketch: new Sketch(document, CALLEES, []), start: BY_HAND, hasRun });

/** With the commands that follow from these, as after a gesture. */
export function after(scene: Scene, commands: readonly Command[]): Scene {
  const { document, callees } = scene.input.sketch;
  const history = perform(
    startHistory(document),
    { label: '', commands },
    layoutFollowerOf(
      (one) => new Sketch(one, callees, scene.input.sketch.program.functions),
      tidyLayout,
    ),
  );
  return sceneAfter(scene, new Sketch(currentDocument(history), callees, []));
}

/** The scene with a further line, unless that is refused. */
export function connected(scene: Scene, way: WayOut, to: string, port?: string): Scene {
  const commands = connectCommands(scene.input.sketch, way, to, port);
  return typeof commands === 'string' ? scene : after(scene, commands);
}

export function tidied(scene: Scene): Scene {
  const { sketch } = scene.input;
  const isDownward = isLaidOutDownward(sketch.drawing);
  const places = isDownward ? undefined : new Map(tidyLayout(layoutRequestOf(sketch)));
  return after(scene, tidyCommandsOf(scene, places));
}

const functionOf: FunctionOfBlock = (block) =>
  block === 'receive' ? 'blockStart' : FORM_FUNCTIONS[block];

/** The scene with a further card, and its id; or the reason why the card does not fit there. */
export function tryAdding(
  scene: Scene,
  what: Addition,
  wanted: Destination = {},
  selectedNode?: string,
) {
  const { sketch } = scene.input;
  const nodes = new Set(selectedNode === undefined ? [] : [selectedNode]);
  const selection: Selection = {
    selectedNode,
    nodes,
    edges: new Set(),
    output: undefined,
    openFunction: undefined,
  };
  const to = completed(scene, what, wanted, selection);
  const card = 'block' in what ? { form: what.form ?? BLANK_FORMS[what.block] } : what;
  const made = addCommands(
    sketch,
    card,
    whereOf(scene, what, to),
    to.place ?? nextPlace(scene),
    functionOf,
  );
  if (typeof made === 'string') return made;
  const room = roomCommands(
    scene,
    sceneAfter(scene, sketch.after(made.commands)),
    made.id,
    to.place,
  );
  return { id: made.id, scene: after(scene, [...made.commands, ...room]) };
}

export function added(...given: Parameters<typeof tryAdding>): Scene {
  const made = tryAdding(...given);
  assert(typeof made !== 'string', JSON.stringify(made));
  return made.scene;
}

/** Such as `if:Yes > put`, or `a > b.x`. */
export const linesIn = ({ input: { sketch } }: Scene): string[] =>
  sketch.drawing.lines
    .map(({ from, output, to, port }) => {
      const label = sketch
        .card(from)
        ?.outcomes.find((outcome) => outcome.output.when === output.when)?.label;
      return `${from}${label ? `:${label}` : ''} > ${to}${port === undefined ? '' : `.${port}`}`;
    })
    .toSorted();

export const placeIn = (scene: Scene, id: string): NodePlace => {
  const { x = NaN, y = NaN } = scene.byId.get(id) ?? {};
  return { x, y };
};

export function routesIn(scene: Scene): ReadonlyMap<string, Route> {
  const wires = scene.input.sketch.drawing.lines.flatMap((line) => wireOf(scene, line) ?? []);
  const open = wires.filter(({ id }) => !scene.routes.has(id));
  return new Map([...routeWires({ boxes: obstaclesOf(scene), wires: open }), ...scene.routes]);
}

export const crosses = (route: Route, { x, y, width, height }: Rect): boolean =>
  stretchesOf(route).some(
    ({ from: a, to: b }) =>
      Math.max(a.x, b.x) > x &&
      Math.min(a.x, b.x) < x + width &&
      Math.max(a.y, b.y) > y &&
      Math.min(a.y, b.y) < y + height,
  );
