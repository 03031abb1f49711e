/** The marks of a wait whose answer does not decide what it seems to. Pure. */
import {
  type DagEdge,
  isErrorEdge,
  isTimeoutEdge,
  type NodeId,
  withAllBehind,
} from '@stormglass/core';
import { drawCommands, edgeBetween, isDashed } from '../../base/document/lines.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { declaredWhensOf } from '../../base/text/wait-outcomes.ts';
import { situationText } from './edge-words.ts';
import { type Mark, type QuickFix, removeCommand, sourceOf, waysToRun } from './mark.ts';
import type { PathAnalysis } from './path-analysis.ts';
import { requireCommands } from './sentence.ts';
import { originKey, originsOf, questionLinesOf, questionPartOf } from './value-origins.ts';

const FOLLOWERS_MAX = 4;

/** @param culprits the lines that let the node run after No */
function afterNoFixes(paths: PathAnalysis, yes: DagEdge, culprits: readonly DagEdge[]): QuickFix[] {
  const { possible, formulas, document } = paths;
  const { from: wait, to: node } = yes;
  const askOnly = paths.loose
    .filter(
      (loose) =>
        paths.node(loose.from)?.wait === undefined &&
        !withAllBehind([wait], document).has(loose.from),
    )
    .filter((loose) => culprits.some(({ from, when }) => from === loose.from && when !== undefined))
    .map((loose): QuickFix => {
      const line = edgeBetween(document, sourceOf(paths, loose), {
        node: wait,
        parameter: undefined,
      });
      return {
        kind: 'edit',
        label: `Ask only ${situationText(paths, loose)}`,
        commands: drawCommands([line]),
      };
    });
  const { beside = [], instead = [] } = Object.groupBy(culprits, (edge) =>
    possible.areExclusive(edge, yes) ? 'instead' : 'beside',
  );
  // Where the wait is not always asked, a required Yes would close the way past it.
  const isAlwaysAsked = !paths.can(possible.runs(node), formulas.not(possible.runs(wait)));
  const needed = isAlwaysAsked || !isDashed(yes) ? [yes] : beside;
  const twins = possible
    .edgesInto(node)
    .filter((edge) => instead.some(({ from, when }) => from === edge.from && when === edge.when));
  return [
    ...askOnly,
    { kind: 'edit', label: 'Remove the other line', commands: [removeCommand(twins)] },
    { kind: 'edit', label: 'Skip it after No', commands: requireCommands(needed, true) },
  ];
}

/** A node behind a Yes that another line lets run after the No. */
export function afterNoMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const { possible, formulas } = paths;
  const lines = possible
    .edgesInto(node)
    .toSorted((a, b) => Number(isDashed(b)) - Number(isDashed(a)));
  return lines
    .filter((edge) => paths.waitOutcomeOf(edge)?.kind === 'yes' && edge.required === undefined)
    .flatMap((yes): Mark | [] => {
      const wait = yes.from;
      const others = [yes, ...paths.linesFrom(wait).filter(isTimeoutEdge)];
      const runs = formulas.all([
        possible.succeeds(wait),
        formulas.not(possible.takesAny(others)),
        possible.runs(node),
      ]);
      const taken = lines.filter(
        (edge) => edge.required !== true && paths.can(runs, possible.taken(edge)),
      );
      const culprits = taken.some(isDashed) ? taken.filter(isDashed) : taken;
      // `false` says that another line may stand in.
      if (!paths.can(runs) || culprits.some(({ required }) => required === false)) return [];
      const [culprit] = culprits;
      const cause = culprit === undefined ? 'without it' : situationText(paths, culprit);
      return {
        ...{ kind: 'after-no', node, subject: wait, fixes: afterNoFixes(paths, yes, culprits) },
        headline: [`${node} also runs`, `when ${wait} says No`],
        title: `${node} does not need the Yes of ${wait}`,
        text: `Any one line is enough, and ${node} also runs ${cause}.`,
      };
    });
}

/** Whether the edge tells an answer other than No from the rest, or brings the answer to a function. */
function readsAnswer(paths: PathAnalysis, edge: DagEdge): boolean {
  const kind = paths.waitOutcomeOf(edge)?.kind;
  if (kind === 'no' || kind === 'timeout' || isErrorEdge(edge)) return false;
  return (
    kind === 'yes' ||
    outputKindOf(edge) === 'when' ||
    (!isDashed(edge) && questionPartOf(paths, edge) === undefined)
  );
}

/** The nodes that continue where the wait is passed by, and those that get what it is asked about. */
function likelyFollowersOf(paths: PathAnalysis, wait: NodeId): NodeId[] {
  const { possible, document } = paths;
  const asked = new Set(
    questionLinesOf(paths, wait).flatMap((edge) => originsOf(paths, edge).map(originKey)),
  );
  const passing = possible
    .edgesInto(wait)
    .filter(({ when }) => when !== undefined)
    .flatMap(({ from, when }) =>
      paths
        .linesFrom(from)
        .filter((edge) => /when|else/u.test(outputKindOf(edge)) && edge.when !== when),
    );
  const fed = document.edges.filter(
    (edge) =>
      !isDashed(edge) && originsOf(paths, edge).some((origin) => asked.has(originKey(origin))),
  );
  const refused = new Set(
    paths.linesFrom(wait).flatMap(({ to, when }) => (when === undefined ? [] : to)),
  );
  return [...new Set([...passing, ...fed].map(({ to }) => to))]
    .slice(0, FOLLOWERS_MAX)
    .filter((node) => !refused.has(node) && !withAllBehind([node], document).has(wait));
}

/** A wait with a declared answer that nothing depends on. */
export function noYesMarks(paths: PathAnalysis, wait: NodeId): Mark[] {
  const [when] = declaredWhensOf(paths.node(wait));
  if (when === undefined || paths.linesFrom(wait).some((edge) => readsAnswer(paths, edge)))
    return [];
  const answer = { from: wait, to: wait, when };
  const label = paths.labelOf(answer);
  const drawn = likelyFollowersOf(paths, wait)
    .slice(0, 1)
    .map((node) =>
      waysToRun(paths, answer, node, paths.possible.succeeds(wait), `Run ${node} after ${label}`),
    );
  return [
    {
      ...{ kind: 'no-yes', node: wait, subject: wait, missing: drawn[0]?.missing },
      headline: [`Nothing follows “${label}”`, `of the wait ${wait}`],
      title: `No line leaves ${label}`,
      text: `${wait} asks, but no node waits for its ${label}.`,
      fixes: [
        ...drawn.map(({ fix }) => fix),
        { kind: 'connect', label: `Connect ${label}…`, source: sourceOf(paths, answer) },
      ],
    },
  ];
}
