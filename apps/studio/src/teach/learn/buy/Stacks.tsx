/** The wall's stacks of names, and the vectors that explain the chosen one. */
import type { RoundState, Tap } from '@stormglass/contract';
import { Check, X } from 'lucide-react';
import { withBase } from '../../../base/address/base-path.ts';
import { ORDER_WORDS, orderOf } from './round-words.ts';
import type { Layout, Stack } from './stack-layout.ts';
import { TapVersions } from './TapVersions.tsx';
import styles from './Buy.module.css';

const nameOf = ({ name }: Tap): string => name ?? '(has left)';

function Heading({ stack: { kind, taps } }: { readonly stack: Stack }) {
  if (kind !== 'read') return kind === 'failed' ? 'Failed' : 'Unknown';
  return (
    <>
      {taps[0]?.read} → <b>{taps[0]?.wrote}</b>
    </>
  );
}

interface StacksProps {
  readonly layout: Layout;
  readonly chosen: Stack | undefined;
  readonly onChoose: (id: string) => void;
}

export function Stacks({ layout: { isDense, rows, stacks }, chosen, onChoose }: StacksProps) {
  return (
    <ol
      aria-label="Stacks"
      className={styles['stacks']}
      data-dense={isDense}
      style={{ gridTemplateRows: `repeat(${rows}, minmax(0, 1fr))` }}
    >
      {stacks.map((stack) => (
        <li key={stack.id} style={{ gridArea: `span ${stack.rows} / span ${stack.columns}` }}>
          <button
            type="button"
            aria-pressed={stack.id === chosen?.id}
            onClick={() => onChoose(stack.id)}
          >
            <Heading stack={stack} />
          </button>
          <ul style={{ gridTemplateRows: `repeat(${stack.rows - 1}, minmax(0, 1fr))` }}>
            {stack.taps.map((tap, at) => (
              <li key={at} data-status={tap.status}>
                <b className="ellipsis" title={nameOf(tap)}>
                  {nameOf(tap)}
                </b>
                {tap.status === 'counted' && <Check size="1em" role="img" aria-label="counted" />}
                {tap.status === 'lost' && (
                  <>
                    <small aria-hidden>lost</small>
                    <X size="1em" role="img" aria-label="lost" />
                  </>
                )}
              </li>
            ))}
          </ul>
        </li>
      ))}
    </ol>
  );
}

interface ExplanationProps {
  readonly round: RoundState;
  readonly stack: Stack;
  readonly taps: readonly Tap[];
}

export function Explanation({ round: { dag }, stack, taps }: ExplanationProps) {
  const labelOf = (tap: Tap) => (
    <a
      className={`ellipsis ${styles['run']}`}
      data-status={tap.status}
      href={tap.invocation && withBase(`/s/class/d/${encodeURIComponent(dag)}/r/${tap.invocation}`)}
      target="_blank"
      rel="noreferrer"
      title={nameOf(tap)}
    >
      {nameOf(tap)}
    </a>
  );
  if (stack.kind !== 'read') {
    const unknown = 'The run succeeded, but no trace shows which stock it read.';
    return (
      <section aria-label="Why" className={styles['why']}>
        <dl className={styles['names']}>
          {stack.taps.slice(0, 3).map((tap, at) => (
            <div key={at}>
              <dt>{labelOf(tap)}</dt>
              <dd>{tap.detail ?? unknown}</dd>
            </div>
          ))}
        </dl>
      </section>
    );
  }
  const [claim, reason] = ORDER_WORDS[orderOf(taps)];
  return (
    <section aria-label="Why" className={styles['why']}>
      <TapVersions taps={taps} labelOf={labelOf} isDetailed />
      <p>
        <b>{claim}</b> <span>{reason}</span>
      </p>
    </section>
  );
}
