/** A run's arguments as lists show them. The server's search looks in the same text. */

const pairsOf = (values: unknown): readonly string[] =>
  Object.entries(values ?? {}).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);

/** `user: 7, city: "Oslo"`. An argument that several nodes of a DAG share appears once. */
export function argumentsLine(
  args: Readonly<Record<string, unknown>>,
  kind: 'dag' | 'function',
): string {
  const ofNodes = kind === 'function' ? [args] : Object.values(args);
  return [...new Set(ofNodes.flatMap(pairsOf))].join(', ');
}
