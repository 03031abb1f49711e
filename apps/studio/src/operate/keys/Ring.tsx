/** The hash ring, with the shares of a key's owner and of its replicas marked. */
import { percentText } from '../../base/text/format-amount.ts';
import type { Arc } from './replica-view.ts';
import styles from './Replicas.module.css';

const HALF = 112;
const RADIUS = 76;
const LABEL_RADIUS = 100;
/** In turns: the gap between two arcs, and the least distance of two labels. */
const GAP = 0.004;
const LABEL_DISTANCE = 0.045;

const middleOf = ({ from, share }: Arc): number => from + share / 2;

function labelled(arcs: readonly Arc[]): readonly Arc[] {
  const ranked = (['owner', 'replica', undefined] as const).flatMap((role) =>
    arcs.filter((arc) => arc.role === role),
  );
  const shown: Arc[] = [];
  for (const arc of ranked) {
    const isClear = (other: Arc) =>
      Math.abs(Math.abs(middleOf(arc) - middleOf(other)) - 0.5) < 0.5 - LABEL_DISTANCE;
    if ((arc.role !== undefined || arc.share > LABEL_DISTANCE) && shown.every(isClear))
      shown.push(arc);
  }
  return shown;
}

export function Ring({ arcs }: { readonly arcs: readonly Arc[] }) {
  const owner = arcs.find(({ role }) => role === 'owner');
  if (owner === undefined) return null;
  const share = `owns ${percentText(owner.share)}`;
  const replicas = arcs.filter(({ role }) => role === 'replica').map(({ id }) => id);
  return (
    <svg
      className={styles['ring']}
      viewBox={`${-HALF} ${-HALF} ${2 * HALF} ${2 * HALF}`}
      role="img"
      aria-label={`The ring: ${owner.id} ${share} of it, with this key. Replicas: ${replicas.join(', ') || 'none'}.`}
    >
      {arcs.map((arc) => (
        <circle
          key={arc.id}
          data-role={arc.role}
          r={RADIUS}
          pathLength={1}
          strokeDasharray={`${Math.max(0, arc.share - GAP)} 1`}
          transform={`rotate(${arc.from * 360 - 90})`}
        >
          <title>{`${arc.id}: ${percentText(arc.share)}`}</title>
        </circle>
      ))}
      {labelled(arcs).map((arc) => {
        const angle = 2 * Math.PI * middleOf(arc);
        return (
          <text
            key={arc.id}
            data-role={arc.role}
            x={LABEL_RADIUS * Math.sin(angle)}
            y={4 - LABEL_RADIUS * Math.cos(angle)}
          >
            {arc.id}
          </text>
        );
      })}
      <text className={styles['owner']} y={-10}>
        {owner.id}
      </text>
      <text y={10}>{share}</text>
      <text y={26}>of the ring</text>
    </svg>
  );
}
