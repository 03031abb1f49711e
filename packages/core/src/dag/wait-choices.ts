/**
 * Lists the answers of a wait that can be shown as buttons, and predicts which nodes run after each answer.
 */
import type { NodeId } from '../base/ids.ts';
import { conditionOf, isTimeoutEdge } from './condition.ts';
import { type DagShape, topologicalOrder } from './dag-shape.ts';
import type { DagEdge } from './dag.ts';
import { decideNode } from './decide-node.ts';
import { type FunctionOf, isPortNeeded, type SignatureOf, signaturesOf } from './signature.ts';
import { type NodeOutcome, takenEdges } from './taken-edges.ts';
import {
  isQuestion,
  type NamedDag,
  resultWith,
  type WaitAnswers,
  waitAnswersOf,
} from './wait-answers.ts';
import { nodeAtPath } from './waits.ts';
import { answerResultOf, unanswered } from './declared-answer.ts';

interface Consequence {
  readonly runs: NodeId[];
  readonly mayRun: NodeId[];
  readonly skips: NodeId[];
}

interface Choice {
  readonly label: string;
  readonly value: unknown;
}

interface WaitChoices {
  readonly answers: (Choice & Consequence)[];
  readonly onTimeout: Consequence & {
    readonly outcome?: 'fails' | 'takes-edge';
  };
  /** The label of the answer that a result gives. */
  readonly labelOf: (result: unknown) => string | undefined;
}

const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null
    ? new Map(Object.entries(value)).get(name)
    : undefined;

function buttonsOf({ asked, yesNo }: WaitAnswers) {
  if (yesNo !== undefined)
    return {
      path: yesNo.path,
      parts: new Map<unknown, string>().set(true, 'Yes').set(false, 'No'),
    };
  const [only, second] = asked.filter(({ kind }) => kind !== 'any');
  const texts = only?.kind === 'text' && second === undefined ? only.choices : [];
  return {
    path: only?.path ?? [],
    parts: new Map<unknown, string>(texts.map((text) => [text, text])),
  };
}

/** Whether each edge is taken; `undefined` if that depends on a node that has not ended yet. */
type Taken = Map<DagEdge, boolean | undefined>;

function decideEdges(taken: Taken, edges: readonly DagEdge[], outcome: NodeOutcome): void {
  const decided = takenEdges(edges, outcome);
  for (const edge of edges) taken.set(edge, decided.ok ? decided.value.has(edge) : undefined);
}

/**
 * Taking more edges never causes a node to be skipped. So it is enough to try two cases: none of the
 * undecided edges is taken, and all of them are.
 */
function dispositionOf(
  incoming: readonly DagEdge[],
  taken: Taken,
  isNeeded: (port: string) => boolean | undefined,
): keyof Consequence {
  const runsIf = (isLucky: boolean): boolean =>
    decideNode(
      incoming.map((edge) => ({ ...edge, isTaken: taken.get(edge) ?? isLucky })),
      (port) => isNeeded(port) ?? !isLucky,
    ).kind === 'run';
  if (runsIf(false)) return 'runs';
  return runsIf(true) ? 'mayRun' : 'skips';
}

const isOnError = ({ when }: DagEdge): boolean =>
  when !== undefined && conditionOf(when).about === 'error';

function consequenceOf(
  dag: DagShape,
  wait: NodeId,
  end: NodeOutcome,
  outcomeOf: (node: NodeId) => NodeOutcome | undefined,
  signatureOf: SignatureOf,
): Consequence {
  const nodes = new Map(dag.nodes.map((node) => [node.id, node]));
  const edgesFrom = Map.groupBy(dag.edges, ({ from }) => from);
  const edgesTo = Map.groupBy(dag.edges, ({ to }) => to);
  const consequence: Consequence = { runs: [], mayRun: [], skips: [] };
  const taken: Taken = new Map();
  const behind = new Set([wait]);
  for (const node of topologicalOrder(dag)) {
    const [incoming = [], outgoing = []] = [edgesTo.get(node), edgesFrom.get(node)];
    const outcome: NodeOutcome | undefined = node === wait ? end : outcomeOf(node);
    if (outcome !== undefined) {
      decideEdges(taken, outgoing, outcome);
      continue;
    }
    const whole = nodes.get(node);
    const disposition = dispositionOf(
      incoming,
      taken,
      (port) => whole && isPortNeeded(whole, port, signatureOf),
    );
    // Error handlers are not listed as consequences of an answer, only of a timeout that fails the wait.
    if (
      incoming.some(
        (edge) =>
          behind.has(edge.from) &&
          (!isOnError(edge) || (edge.from === wait && end.status === 'failed')),
      )
    ) {
      behind.add(node);
      consequence[disposition].push(node);
    }
    for (const edge of outgoing) {
      if (disposition === 'skips' || isOnError(edge)) taken.set(edge, false);
      else if (disposition === 'runs' && edge.when === undefined) taken.set(edge, true);
    }
  }
  return consequence;
}

/**
 * Only consequences within the wait's own DAG are reported. A wait with items or rounds reports none, because
 * a single answer does not decide its edges.
 * @param dags a validated DAG, followed by its sub-DAGs
 * @param outcomeAt returns the outcome of the finished call at a path
 * @param question the wait's question, as JSON text
 * @param functionOf the run's functions, which determine the ports that each node needs
 */
export function waitChoicesOf(
  dags: readonly NamedDag[],
  path: string,
  outcomeAt: (path: string) => NodeOutcome | undefined,
  question?: string,
  functionOf: FunctionOf = () => undefined,
): WaitChoices {
  const { wait, answers } = waitAnswersOf(dags, path);
  const prefix = path.slice(0, path.lastIndexOf('/') + 1);
  const dagOf = (name: string | undefined) => dags.find((candidate) => candidate.name === name);
  const [top] = dags;
  const dag =
    prefix === '' ? top : dagOf(top && nodeAtPath(top, prefix.slice(0, -1), dagOf)?.node.dag);
  const id = path.slice(prefix.length);
  const after = (end: NodeOutcome): Consequence =>
    wait === undefined || dag?.nodes.some((node) => node.id === id) !== true
      ? { runs: [], mayRun: [], skips: [] }
      : consequenceOf(
          dag,
          id,
          end,
          (node) => outcomeAt(prefix + node),
          signaturesOf(functionOf, dagOf),
        );
  const { path: members, parts } = buttonsOf(answers);
  const resultOf = (value: string | undefined): string =>
    wait?.answer === undefined ? (value ?? 'null') : answerResultOf(value, question);
  const hasEdge =
    dag?.edges.some((edge) => edge.from === id.replace(/\[\d+\]$/u, '') && isTimeoutEdge(edge)) ===
    true;
  const fails = top !== undefined && isQuestion(top, path, dagOf) && !hasEdge;
  const timedOut: NodeOutcome = fails
    ? { status: 'failed', failure: unanswered(path) }
    : { status: 'returned', value: resultOf(undefined), isTimedOut: true };
  return {
    answers: Array.from(parts, ([part, label]) => {
      const value = resultWith(members, part);
      return {
        label,
        value,
        ...after({ status: 'returned', value: resultOf(JSON.stringify(value)) }),
      };
    }),
    onTimeout: {
      ...after(timedOut),
      ...((fails || hasEdge) && { outcome: fails ? 'fails' : 'takes-edge' }),
    },
    labelOf: (result) => parts.get(members.reduce(memberOf, result)),
  };
}
