/** The frames around the nodes whose writes a checkpoint has committed. Pure. */

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const MARGIN = 14;

function around(boxes: readonly Rectangle[]): Rectangle {
  const x = Math.min(...boxes.map((box) => box.x)) - MARGIN;
  const y = Math.min(...boxes.map((box) => box.y)) - MARGIN;
  return {
    x,
    y,
    width: Math.max(...boxes.map((box) => box.x + box.width)) + MARGIN - x,
    height: Math.max(...boxes.map((box) => box.y + box.height)) + MARGIN - y,
  };
}

const overlap = (a: Rectangle, b: Rectangle): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** One frame, unless it would take in a node that the run has not reached: then one for each node. */
export function committedFrames(
  committed: readonly Rectangle[],
  ahead: readonly Rectangle[],
): readonly Rectangle[] {
  if (committed.length === 0) return [];
  const whole = around(committed);
  return ahead.some((box) => overlap(box, whole))
    ? committed.map((box) => around([box])).toSorted((a, b) => a.x - b.x || b.y - a.y)
    : [whole];
}
