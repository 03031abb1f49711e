/** The marks of a node that is skipped where its lines suggest that it runs. Pure. */
import { type DagEdge, hasDefault, NEVER, type NodeId, withAllBehind } from '@stormglass/core';
import { drawCommands, isDashed } from '../../base/document/lines.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { capital, namesText } from '../../base/text/phrases.ts';
import { situationText } from './edge-words.ts';
import {
  broughtText,
  defaultValueFix,
  type Mark,
  type QuickFix,
  portsText,
  removeCommand,
  solidLineOf,
  waysToRun,
} from './mark.ts';
import type { PathAnalysis } from './path-analysis.ts';
import { requireCommands } from './sentence.ts';
import { carriedText, questionLinesOf, questionPartOf } from './value-origins.ts';
import { storedFormOf } from '../../base/document/forms.ts';

const RUN_THEN = 'Run it then too';

const notRunText = (nodes: readonly NodeId[]): string =>
  `${namesText(nodes)} ${nodes.length > 1 ? 'do' : 'does'} not run`;

/** The nodes that an outcome without a line leaves out, although they get a value or only want a Yes. */
export function noLineMarks(paths: PathAnalysis, loose: DagEdge): Mark[] {
  const { possible, document } = paths;
  const runs = possible.taken(loose);
  // A block's outcome without a line is amber by itself.
  if (storedFormOf(paths.node(loose.from)) !== undefined) return [];
  if (paths.node(loose.from)?.wait !== undefined || runs === NEVER) return [];
  const branches = paths
    .linesFrom(loose.from)
    .filter((edge) => /when|else/u.test(outputKindOf(edge)));
  const direct = new Set(branches.map(({ to }) => to));
  const isSkipped = (node: NodeId): boolean =>
    !direct.has(node) &&
    !paths.can(runs, possible.runs(node)) &&
    paths.can(paths.smooth, possible.runs(node));
  const found = [...withAllBehind([...direct], document)].filter(isSkipped).flatMap((node) => {
    const lines = possible.edgesInto(node);
    const ports = lines.flatMap(
      (edge) => (paths.can(runs, possible.taken(edge)) && edge.parameter) || [],
    );
    const wait = lines.find(
      (edge) => direct.has(edge.from) && paths.waitOutcomeOf(edge)?.kind === 'yes',
    );
    return ports.length > 0 || wait !== undefined ? { node, ports, wait: wait?.from } : [];
  });
  const later = withAllBehind(
    found.flatMap(({ node }) => paths.linesFrom(node).map(({ to }) => to)),
    document,
  );
  const situation = situationText(paths, loose);
  return found
    .filter(({ node }) => !later.has(node))
    .map(({ node, ports, wait }): Mark => {
      const skipped = [...withAllBehind([node], document)].filter(isSkipped);
      const { missing, fix } = waysToRun(paths, loose, node, runs, RUN_THEN);
      const effect =
        ports.length > 0
          ? `${node} gets ${portsText([...new Set(ports)])}, and yet is skipped`
          : `${wait} is not asked, and ${node} is skipped`;
      return {
        ...{ kind: 'no-line', node, subject: loose.from, missing, fixes: [fix] },
        headline: [notRunText(skipped), situation],
        title: `No line leads from ${paths.labelOf(loose)} to ${node}`,
        text: `${capital(situation)}, ${effect}.`,
        behind: skipped.slice(1),
      };
    });
}

/** Whether the wait's lines pass on a question that it has no default for. */
function needsQuestion(paths: PathAnalysis, id: NodeId): boolean {
  const node = paths.node(id);
  return (
    node !== undefined &&
    !hasDefault(node, 'question') &&
    paths.linesFrom(id).some((edge) => !isDashed(edge) && questionPartOf(paths, edge) !== undefined)
  );
}

/** The ports that lack a value in a run in which the dashed lines let the node run. */
export function noValueMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const { possible, formulas } = paths;
  const tellers = possible.edgesInto(node).filter(isDashed);
  if (tellers.length === 0) return [];
  const { ports = [], others = [] } = Object.groupBy(possible.needsOf(node), ({ kind }) =>
    kind === 'port' ? 'ports' : 'others',
  );
  const triggered = formulas.all(others.map(({ edges }) => possible.takesAny(edges)));
  const isAsking = needsQuestion(paths, node);
  const needed = isAsking ? [{ edges: questionLinesOf(paths, node) }] : ports;
  return needed.flatMap(({ edges }): Mark | [] => {
    const [parameter = 'question', brought] = [edges[0]?.parameter, possible.takesAny(edges)];
    const lacking = formulas.and(triggered, formulas.not(brought));
    // A line that only orders two nodes promises no run. Nor is a value missed whose node has failed.
    const teller = tellers.find((edge) =>
      paths.can(possible.taken(edge), brought)
        ? edge.when !== undefined && paths.can(lacking, possible.taken(edge), paths.smooth)
        : paths.can(lacking, possible.taken(edge)),
    );
    if (teller === undefined) return [];
    const [situation, line] = [
      situationText(paths, teller),
      solidLineOf(paths, teller, node, parameter),
    ];
    const commands = drawCommands([line]);
    return {
      ...{ kind: 'no-value', node, subject: `.${parameter}`, missing: line },
      headline: [isAsking ? `${node} has nothing to pass on` : notRunText([node]), situation],
      title: `\`${parameter}\` lacks a value on one path`,
      text: `${capital(situation)}, ${node} is triggered, but no line brings its \`${parameter}\`.`,
      fixes: [
        {
          kind: 'edit',
          label: `Bring it from ${teller.from}`,
          commands,
          note: broughtText([line]),
        },
        defaultValueFix(parameter),
      ],
    };
  });
}

/** The solid lines whose value only arrives in runs that skip the node. */
export function unusedMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const { possible } = paths;
  const runs = possible.runs(node);
  const unused = possible
    .edgesInto(node)
    .filter((edge) => !isDashed(edge) && possible.taken(edge) !== NEVER)
    .filter((edge) => runs !== NEVER && !paths.can(runs, possible.taken(edge)));
  return unused.map((edge): Mark => {
    const situation = situationText(paths, edge);
    const { missing, ports, fix } = waysToRun(paths, edge, node, possible.taken(edge), RUN_THEN);
    const defaults = ports.map(defaultValueFix);
    return {
      ...{ kind: 'unused', node, subject: edge.from, missing },
      headline: [notRunText([node]), situation],
      title: `${node} never uses what ${edge.from} brings`,
      text:
        `${capital(situation)}, \`${edge.parameter}\` gets ${carriedText(edge)}, but ` +
        (ports.length > 0
          ? `nothing brings ${portsText(ports)}.`
          : `no other line lets ${node} run.`),
      fixes: [...defaults, fix],
    };
  });
}

/** A node that no run reaches, although all nodes before it can run. */
export function neverMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const { possible } = paths;
  const lines = possible.edgesInto(node);
  if (possible.runs(node) !== NEVER || lines.some(({ from }) => possible.runs(from) === NEVER))
    return [];
  const dead = lines.filter((edge) => possible.taken(edge) === NEVER);
  const required = lines.filter((edge) => edge.required === true);
  const needs = possible.needsOf(node);
  const rivals = needs.filter((need) =>
    needs.some(
      (other) => !paths.can(possible.takesAny(need.edges), possible.takesAny(other.edges)),
    ),
  );
  const ports = rivals.flatMap(({ kind, edges }) => (kind === 'port' && edges[0]?.parameter) || []);
  const senders = new Set(
    rivals.flatMap(({ edges }) => edges.map((edge) => situationText(paths, edge))),
  );
  const fixes: QuickFix[] = [
    { kind: 'edit', label: 'Let any one be enough', commands: requireCommands(required, false) },
    { kind: 'edit', label: 'Remove that line', commands: [removeCommand(dead)] },
    ...ports.map(defaultValueFix),
  ];
  const [first] = dead;
  const ways = senders.size > 1 ? `: those ${namesText([...senders])}` : '';
  return [
    {
      ...{ kind: 'never', node, subject: node, fixes },
      headline: [`${node} can never run`, ''],
      title:
        first === undefined
          ? `The lines into ${node} exclude each other`
          : `No run takes ${paths.labelOf(first)}`,
      text:
        first === undefined
          ? `No run takes all the lines that ${node} needs${ways}.`
          : `No result of ${first.from} leads along that line.`,
    },
  ];
}
