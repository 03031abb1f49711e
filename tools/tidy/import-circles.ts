// Finds circles of imports among the files and folders that share a parent folder. Every circle of files
// shows as one. The linter sees neither folders nor imports of types.
import { posix } from 'node:path';

/** The specifiers that each file imports, by the file's path. */
export type Imports = ReadonlyMap<string, readonly string[]>;

/** For each file or folder, the siblings that it imports, each with one import that ties the two. */
function siblingGraph(imports: Imports): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const graph = new Map<string, Map<string, string>>();
  for (const [path, specifiers] of imports) {
    for (const specifier of specifiers.filter((candidate) => candidate.startsWith('.'))) {
      const target = posix.join(posix.dirname(path), specifier).replace(/\?.*$/u, '');
      const [from, to] = [path.split('/'), target.split('/')];
      const depth = from.findIndex((name, index) => name !== to[index]) + 1;
      if (depth === 0) continue;
      const importer = from.slice(0, depth).join('/');
      const siblings = graph.get(importer) ?? new Map<string, string>();
      graph.set(importer, siblings.set(to.slice(0, depth).join('/'), `${path} imports ${target}`));
    }
  }
  return graph;
}

/** Circles, each as the imports that form it. Of circles that overlap, some may be left out. */
export function importCircles(imports: Imports): string[][] {
  const graph = siblingGraph(imports);
  const circles: string[][] = [];
  const visited = new Set<string>();
  const visit = (place: string, way: readonly string[], ties: readonly string[]): void => {
    if (way.includes(place)) circles.push(ties.slice(way.indexOf(place)));
    if (visited.has(place)) return;
    visited.add(place);
    for (const [next, tie] of graph.get(place) ?? []) visit(next, [...way, place], [...ties, tie]);
  };
  for (const place of graph.keys()) visit(place, [], []);
  return circles;
}
