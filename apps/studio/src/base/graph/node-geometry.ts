/** The fixed measures of the canvas. Sizes are known before anything is drawn, so nothing is measured. */

/** The width of a node among functions, and the least of a block. Places are chosen for it. */
export const NODE_WIDTH = 208;
/** The width of a card among blocks, and of the cards of a DAG in which some stand side by side. */
export const BLOCK_WIDTH = 424;
export const BRANCH_WIDTH = 280;
/** A *For each* is this much wider than other cards. */
export const BOX_EXTRA_WIDTH = 64;
/** In a drawing of wide cards, how far a side branch stands to the right, and the width of its cards. */
export const INDENT = 104;
export const INDENTED_WIDTH = 344;
export const HEADER_HEIGHT = 40;
const PORT_HEIGHT = 24;
/** The two rows for a run, which a node has also without one. */
const FOOT_HEIGHT = 68;
/** Places are multiples of this. */
export const GRID = 8;

/** The height of a function with its run: 132 for up to one row of ports and outputs. */
export const nodeHeight = (rows: number): number =>
  HEADER_HEIGHT + PORT_HEIGHT * Math.max(1, rows) + FOOT_HEIGHT;
