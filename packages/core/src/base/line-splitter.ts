/**
 * Makes a function that takes the next piece of a text, and returns the lines that the piece completes.
 * Unlike `node:readline`, it splits only at `\n`, since JSON may contain U+2028.
 */
export function lineSplitter(): (piece: string) => readonly string[] {
  let rest = '';
  return (piece) => {
    const [first = '', ...others] = piece.split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    return lines;
  };
}
