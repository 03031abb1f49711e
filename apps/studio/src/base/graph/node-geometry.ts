/**
 * The fixed measures of a function node: known before it is drawn, so nothing has to be measured.
 */

/** The width of a node on the canvas. Places are chosen for it. */
export const NODE_WIDTH = 208;
export const HEADER_HEIGHT = 40;
const PORT_HEIGHT = 24;
/** The two rows for a run, which a node has also without one. */
const FOOT_HEIGHT = 68;
export const PORT_SIZE = 12;
/** Places are multiples of this. */
export const GRID = 8;

/** 132 for up to one row of ports and outputs. Neither a run nor the zoom changes it. */
export const nodeHeight = (rows: number): number =>
  HEADER_HEIGHT + PORT_HEIGHT * Math.max(1, rows) + FOOT_HEIGHT;

/** Middle of a port's row, from the top of the node. The result port is in the first row. */
export const portMiddle = (row: number): number =>
  HEADER_HEIGHT + PORT_HEIGHT * row + PORT_HEIGHT / 2;

/** The rows that the sentence takes in Edit, between the title and the ports, unless it is long. */
export const SENTENCE_ROWS = 1.75;

/** The row in which dashed lines end: the middle of a sentence of so many rows. */
export const sentenceRow = (rows: number): number => (rows - 1) / 2;

export interface PortBox {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export const portBox = (side: 'left' | 'right', row: number): PortBox => ({
  x: (side === 'left' ? 0 : NODE_WIDTH) - PORT_SIZE / 2,
  y: portMiddle(row) - PORT_SIZE / 2,
  width: PORT_SIZE,
  height: PORT_SIZE,
});
