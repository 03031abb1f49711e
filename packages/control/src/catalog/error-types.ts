/**
 * Finds conditions that compare `error.type` with a type that no error has.
 */
import {
  type DagSettings,
  type DagShape,
  type DeclarationWarning,
  type Expression,
  isProblemType,
  nearestName,
  parseCondition,
  problemSlugs,
} from '@stormglass/core';
import { distance } from 'fastest-levenshtein';

const isErrorType = (side: Expression): boolean =>
  side.kind === 'path' && side.names.join('.') === 'error.type';

function comparedTypes(part: Expression): string[] {
  if (part.kind === 'constant' || part.kind === 'path') return [];
  if (part.kind === 'not') return comparedTypes(part.operand);
  const sides = [part.left, part.right];
  if (part.kind !== 'comparison' || !/^[=!]=/u.test(part.sign) || !sides.some(isErrorType))
    return sides.flatMap(comparedTypes);
  return sides.flatMap((side) =>
    side.kind === 'constant' && typeof side.value === 'string' ? side.value : [],
  );
}

/** @param what describes the condition, as the subject of the warning */
function findingsOf(what: string, text: string | undefined): string[] {
  const parsed = text === undefined ? undefined : parseCondition(text);
  if (parsed?.ok !== true || !('expression' in parsed.condition)) return [];
  return comparedTypes(parsed.condition.expression)
    .filter((type) => !isProblemType(type))
    .map((type) => {
      const meant = nearestName(type, problemSlugs, distance);
      const advice =
        meant === undefined
          ? "An error that a function throws has the type 'function-failed', and keeps its " +
            'own error.name and error.code.'
          : `Did you mean '${meant}'?`;
      return `${what} compares error.type with ${JSON.stringify(type)}, which no error has. ${advice}`;
    });
}

export const warningsOfErrorTypes = ({
  onFailure,
  nodes = [],
  edges = [],
}: DagSettings & Partial<DagShape>): DeclarationWarning[] =>
  [
    ...findingsOf('The condition of the onFailure handler', onFailure?.when),
    ...nodes.flatMap(({ id, retry }) => findingsOf(`The retry of ${id}`, retry?.when)),
    ...edges.flatMap(({ from, to, when }) => findingsOf(`The edge from ${from} to ${to}`, when)),
  ].map((detail) => ({ id: 'invalid-condition', detail }));
