/** The scene that the canvas shows, for gestures and keys, with the lines' routes and a drag's places. */
import type { NodePlace } from '@stormglass/core';
import { createStore } from 'zustand';
import type { Backend } from '../../base/backend/backend.ts';
import { EMPTY_DOCUMENT } from '../../base/document/document.ts';
import { Sketch } from '../drawing/sketch.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { BY_HAND } from './measure/start-rows.ts';
import type { Route } from '../../base/graph/route-path.ts';
import { type Scene, sceneAfter, sceneOf } from './scene.ts';

interface SceneState {
  readonly scene: Scene;
  readonly routes: ReadonlyMap<string, Route>;
}

export const sceneStore = createStore<SceneState>(() => ({
  scene: sceneOf({
    sketch: new Sketch(EMPTY_DOCUMENT, undefined, []),
    start: BY_HAND,
    hasRun: false,
  }),
  routes: new Map(),
}));

/** Apart from the scene, since every card follows that, and this changes in each frame of a drag. */
export const draggedStore = createStore<ReadonlyMap<string, NodePlace>>(() => new Map());

export const showDragged = (dragged: ReadonlyMap<string, NodePlace>): void =>
  draggedStore.setState(dragged, true);

export const getScene = (): Scene => sceneStore.getState().scene;

/** With the last edit, which the canvas may not have drawn yet. */
export function sceneNow(backend: Backend): Scene {
  const [shown, sketch] = [getScene(), getSketch(backend)];
  return shown.input.sketch === sketch ? shown : sceneAfter(shown, sketch);
}

export function startPlaceOf(sketch: Sketch): NodePlace {
  const { x = 0, y = 0 } = sceneAfter(getScene(), sketch).cards[0] ?? {};
  return { x, y };
}
