/** The fixed measures of the canvas. Sizes are known before anything is drawn, so nothing is measured. */

/** The width of a node among functions, and the least of a block. Places are chosen for it. */
export const NODE_WIDTH = 208;
/** The width of a card among blocks, and of one in a side branch. */
export const BLOCK_WIDTH = 424;
export const INDENTED_WIDTH = 344;
/** How far a side branch stands to the right. */
export const INDENT = 104;
/** Between two columns of blocks. */
export const COLUMN_GAP = 64;
export const HEADER_HEIGHT = 40;
const PORT_HEIGHT = 24;
/** The two rows for a run, which a node has also without one. */
const FOOT_HEIGHT = 68;
/** Places are multiples of this. */
export const GRID = 8;

/** That of a function with its run: 132 for up to one row of ports and outputs. */
export const nodeHeight = (rows: number): number =>
  HEADER_HEIGHT + PORT_HEIGHT * Math.max(1, rows) + FOOT_HEIGHT;
