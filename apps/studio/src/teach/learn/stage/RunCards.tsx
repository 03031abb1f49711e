/** The nodes of a story's runs as cards, with their state, reads and writes at the selected event. */
import type { NodeStatus } from '@stormglass/contract';
import type { PlayedStory } from '@stormglass/lessons';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { StateMark } from '../../../base/run/marks/StateMark.tsx';
import { latestTwo } from './main-rows.ts';
import type { Cell } from './rows.ts';
import type { Scene } from './use-scene.ts';
import styles from './Cards.module.css';

type StoryNode = PlayedStory['runs'][number]['nodes'][number];

const attemptOf = ({ event }: Cell): number | undefined =>
  event?.kind === 'stage' ? undefined : event?.attempt;

function stateOf(
  node: StoryNode,
  own: readonly Cell[],
  past: readonly Cell[],
): [NodeStatus, string] {
  const last = own.at(-1);
  if (last === undefined) return ['waiting', 'waiting'];
  if (last.event === undefined) return ['running', 'running'];
  if (last.event.kind === 'refused') return ['failed', 'refused'];
  if (last.event.kind === 'conflict') return ['cancelled', 'restarts'];
  const since = past.slice(past.indexOf(last));
  if (since.some(({ mark, machine }) => mark === 'left' && machine === last.machine)) {
    return ['failed', 'worker died'];
  }
  const isDone = last.event.lineIndex === node.lineIndexes.at(-1);
  return isDone ? ['succeeded', 'done'] : ['running', 'running'];
}

interface NodeCardProps {
  readonly run: string;
  readonly node: StoryNode;
  readonly past: readonly Cell[];
  readonly hasWire: boolean;
}

function NodeCard({ run, node, past, hasWire }: NodeCardProps) {
  const ofRun = past.filter((cell) => cell.run === run);
  const attempt = Math.max(1, ...ofRun.flatMap((cell) => attemptOf(cell) ?? []));
  const own = ofRun.filter(
    (cell) => cell.node === node.name && (attemptOf(cell) ?? attempt) === attempt,
  );
  const [status, word] = stateOf(node, own, past);
  return (
    <div className={styles['node']} data-status={status} data-wire={hasWire}>
      <p className={styles['name']}>
        <b className="ellipsis">{node.name}</b>
        <code>{own.at(-1)?.machine ?? node.machine}</code>
      </p>
      <p className={styles['state']}>
        <StateMark status={status} /> {word} {attempt > 1 && <i>attempt {attempt}</i>}
      </p>
      <div style={{ minHeight: `${node.lineIndexes.length * 1.5}rem` }}>
        {own.map((cell) => (
          <p key={cell.id} className={styles['chip']} data-current={cell === past.at(-1)}>
            {cell.mark && <Mark kind={cell.mark} />}
            <span className="ellipsis" title={cell.key}>
              {cell.key ?? 'flush'}
            </span>
            <b>{cell.value}</b>
          </p>
        ))}
      </div>
    </div>
  );
}

interface RunCardsProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly side: number;
}

/** Beside another level there is room for one run: the one that acted last. */
export function RunCards({ scene: { rows, event, stories }, story, side }: RunCardsProps) {
  const past = rows.slice(0, event).flatMap(({ cells }) => cells[side] ?? []);
  const latest = latestTwo(
    { rows, event },
    'run',
    story.runs.map(({ name }) => name),
  );
  const runs = story.runs.filter(({ name }) => stories.length === 1 || name === latest[0]);
  const isCrowded = runs.flatMap(({ nodes }) => nodes).length > 3;
  return (
    <div className={styles['runs']} aria-hidden>
      {runs.map(({ name, person, nodes, edges, continues }) => (
        <div
          key={name}
          className={styles['run']}
          data-spare={isCrowded && !latest.includes(name)}
          style={{ flexGrow: nodes.length, maxWidth: `${nodes.length * 30}rem` }}
        >
          <p className="ellipsis">
            <b>{person}</b> {continues !== undefined && 'same session'}
          </p>
          {nodes.map((node, at) => (
            <NodeCard
              key={node.name}
              run={name}
              node={node}
              past={past}
              hasWire={edges.some(([from, to]) => from === nodes[at - 1]?.name && to === node.name)}
            />
          ))}
        </div>
      ))}
    </div>
  );
}
