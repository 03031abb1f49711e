/** The routes of edges whose plain curve would pass a node. They are computed, and never saved. */
import { createStore } from 'zustand/vanilla';
import type { EdgeKey } from '../../../base/document/document.ts';
import type { Route } from '../layout/route-wires.ts';

export const routeStore = createStore<ReadonlyMap<EdgeKey, Route>>(() => new Map());
