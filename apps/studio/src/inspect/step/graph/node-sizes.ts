/** The sizes that a node of Step can have, largest first. */
import type { NodeSize } from '../../../base/graph/fit-graph.ts';
import { NODE_WIDTH } from '../../../base/graph/graph-model.ts';

export const FULL_NODE: NodeSize = { form: 'full', width: NODE_WIDTH, height: 93 };

export const NODE_SIZES: readonly NodeSize[] = [
  FULL_NODE,
  { ...FULL_NODE, width: 180 },
  { form: 'compact', width: 142, height: 60 },
  // Five of these fit beside the panel of a window 1,024 px wide.
  { form: 'compact', width: 114, height: 60 },
];

/** On a projector and on a follower's phone the graph has little height, and the panel has the details. */
export const ROOM_SIZES: readonly NodeSize[] = [
  ...NODE_SIZES,
  { form: 'line', width: 84, height: 32 },
];
