/** Lays a body out for reading. It changes only white space, so a long number stays as it was sent. Pure. */
import { orUndefined } from '@stormglass/core';

export interface Piece {
  readonly text: string;
  /** Set for a value of JSON or of a form: the way to it. */
  readonly path?: readonly string[];
}

const TOKEN = /"(?:[^"\\]|\\.)*"|\[\s*\]|\{\s*\}|[[\]{},:]|[^\s[\]{},:"]+/gsu;

function jsonLines(json: string): Piece[][] {
  const lines: Piece[][] = [[]];
  /** For each open object its last name, and for each open list its place. */
  const way: (string | number)[] = [];
  const add = (piece: Piece) => lines.at(-1)?.push(piece);
  const breakLine = () => lines.push([{ text: '  '.repeat(way.length) }]);
  const tokens = json.match(TOKEN) ?? [];
  for (const [at, text] of tokens.entries()) {
    const last = way.at(-1);
    if (text === '{' || text === '[') {
      add({ text });
      way.push(text === '[' ? 0 : '');
      breakLine();
    } else if (text === '}' || text === ']') {
      way.pop();
      breakLine();
      add({ text });
    } else if (text === ',') {
      add({ text });
      if (typeof last === 'number') way.splice(-1, 1, last + 1);
      breakLine();
    } else if (text === ':') add({ text: ': ' });
    else if (tokens[at + 1] === ':') {
      way.splice(-1, 1, String(JSON.parse(text)));
      add({ text });
    } else add({ text, path: way.map(String) });
  }
  return lines;
}

function formLines(form: string): Piece[][] {
  return form.split(/(?=&)/u).map((pair) => {
    const end = pair.indexOf('=') + 1;
    const [name = ''] = new URLSearchParams(pair).keys();
    return [
      { text: pair.slice(0, end) },
      { text: pair.slice(end), path: name.match(/[^[\]]+/gu) ?? [] },
    ];
  });
}

/** Deeper JSON would be mostly indentation. */
const NESTING = /[[{]{40}/u;

/** @param type the body's `content-type` */
export function bodyLinesOf(body: string, type: string): readonly (readonly Piece[])[] {
  const isJson = orUndefined((): unknown => JSON.parse(body)) !== undefined;
  if (isJson && !NESTING.test(body)) return jsonLines(body);
  return type.includes('urlencoded') ? formLines(body) : [[{ text: body }]];
}
