/** The three laws of a lattice, tried on three counters that the reader edits. */
import { lawOperations } from '@stormglass/lessons';
import { type ReactNode, useState } from 'react';
import { createStore, useStore } from 'zustand';
import {
  type Copies,
  COPY_NAMES,
  type CopyName,
  type LawResult,
  LAWS,
  lawsOfJoin,
  lawsOfOperation,
  type Operation,
  type Term,
  termText,
  totalOf,
  WRITERS,
} from './laws-view.ts';
import frame from './Frame.module.css';
import styles from './Laws.module.css';

const SHARE_MAX = 99;
const operationWords = { add: 'Add totals', average: 'Average', overwrite: 'Overwrite' };

/** The copies stay from step to step. They begin as lesson 13's replicas. */
const lawsStore = createStore<{ copies: Copies; tries: number; brokenTries: number }>(() => ({
  copies: { x: [1, 0, 10], y: [0, 1, 10], z: [1, 0, 11] },
  tries: 1,
  brokenTries: 0,
}));

function changeShare(name: CopyName, index: number, change: number): void {
  const { copies: before, tries, brokenTries } = lawsStore.getState();
  const share = (before[name][index] ?? 0) + change;
  if (share < 0 || share > SHARE_MAX) return;
  const copies = { ...before, [name]: before[name].with(index, share) };
  const isBroken = lawsOfJoin(copies).some(({ holds }) => !holds);
  lawsStore.setState({ copies, tries: tries + 1, brokenTries: brokenTries + Number(isBroken) });
}

function Copy({ name, shares }: { readonly name: CopyName; readonly shares: readonly number[] }) {
  return (
    <div className={styles['copy']} data-colour={COPY_NAMES.indexOf(name)}>
      <b>{name}</b>
      {WRITERS.map((writer, index) => (
        <div key={writer}>
          <small>{writer}</small>
          <span
            role="spinbutton"
            tabIndex={0}
            aria-label={`Share ${writer} of ${name}`}
            aria-valuemin={0}
            aria-valuemax={SHARE_MAX}
            aria-valuenow={shares[index]}
            title="A click or ↑ raises it. Shift+click or ↓ lowers it."
            onClick={({ shiftKey }) => changeShare(name, index, shiftKey ? -1 : 1)}
            onKeyDown={(event) => {
              if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
              event.preventDefault();
              changeShare(name, index, event.key === 'ArrowUp' ? 1 : -1);
            }}
          >
            {shares[index]}
          </span>
          <button
            type="button"
            aria-label={`Lower share ${writer} of ${name}`}
            onClick={() => changeShare(name, index, -1)}
          >
            −
          </button>
        </div>
      ))}
      <p>
        <small>=</small> {totalOf(shares)}
      </p>
    </div>
  );
}

const leavesOf = (term: Term): CopyName[] =>
  typeof term === 'string' ? [term] : term.flatMap(leavesOf);

/** A term as a tree of merges. Its result leaves on the right, or on the left if it is mirrored. */
function Tree({ term, isMirrored }: { readonly term: Term; readonly isMirrored: boolean }) {
  const leaves = leavesOf(term);
  const [wires, dots]: [string[], ReactNode[]] = [[], []];
  const yOf = (index: number) =>
    48 + (index - (leaves.length - 1) / 2) * (leaves.length > 2 ? 32 : 46);
  const draw = (part: Term, firstLeaf: number, x: number): readonly [number, number] => {
    if (typeof part === 'string') return [30, yOf(firstLeaf)];
    const y = yOf(firstLeaf + (leavesOf(part).length - 1) / 2);
    const inputs = [
      draw(part[0], firstLeaf, x - 34),
      draw(part[1], firstLeaf + leavesOf(part[0]).length, x - 34),
    ];
    for (const [fromX, fromY] of inputs)
      wires.push(
        `M${fromX} ${fromY}C${(fromX + x) / 2} ${fromY} ${(fromX + x) / 2} ${y} ${x} ${y}`,
      );
    dots.push(<circle key={x} cx={x} cy={y} r={6} />);
    return [x, y];
  };
  wires.push(`M${draw(term, 0, 92).join(' ')}H110`);
  return (
    <svg viewBox="0 0 110 96" aria-hidden>
      <g transform={isMirrored ? 'matrix(-1 0 0 1 110 0)' : undefined}>
        <path d={wires.join('')} />
        {dots}
      </g>
      {leaves.map((name, at) => (
        <g
          key={at}
          data-colour={COPY_NAMES.indexOf(name)}
          transform={`translate(${isMirrored ? 95 : 15} ${yOf(at)})`}
        >
          <circle r={15} />
          <text y={6}>{name}</text>
        </g>
      ))}
    </svg>
  );
}

/** Without `results`, an open question hides them. */
function Equations({ results }: { readonly results: readonly LawResult[] | undefined }) {
  return LAWS.map(({ name, meaning, sides }, at) => {
    const { totals, holds } = results?.[at] ?? {};
    const sign = holds === undefined ? '?' : holds ? '=' : '≠';
    const verdict = totals ? `${totals.join(' and ')}, ${holds ? 'holds' : 'broken'}` : 'hidden';
    return (
      <div
        key={name}
        className={styles['equation']}
        role="img"
        aria-label={`${name}: ${verdict}`}
        data-holds={holds}
      >
        <p>
          <b>{name}</b> {meaning}
        </p>
        <Tree term={sides[0]} isMirrored={false} />
        <span>{totals?.[0]}</span>
        <b>{sign}</b>
        <span>{totals?.[1]}</span>
        <Tree term={sides[1]} isMirrored />
      </div>
    );
  });
}

export interface LawsProps {
  /** The operation that is selected first. Without it, the formulas stand beside the join. */
  readonly operation: Operation | undefined;
  readonly isAnswerHidden: boolean;
  readonly waitsForChoice: boolean;
}

export function Laws({ operation: first, isAnswerHidden, waitsForChoice }: LawsProps) {
  const { copies, tries, brokenTries } = useStore(lawsStore);
  const [chosen, choose] = useState<Operation>();
  // Where the reader is to try the operations, none is answered before it has been chosen.
  const isOpen = isAnswerHidden || (waitsForChoice && chosen === undefined);
  const operation = isAnswerHidden ? first : (chosen ?? first);
  const tally = brokenTries === 0 ? 'no law broken' : `${brokenTries} failed`;
  return (
    <div className={frame['frame']}>
      <div className={styles['laws']} role="group" aria-label="The three laws" data-testid="laws">
        <div className={styles['copies']} data-deep>
          <p>
            <b>Three copies</b> Change any share
          </p>
          {COPY_NAMES.map((name) => (
            <Copy key={name} name={name} shares={copies[name]} />
          ))}
        </div>
        <div className={styles['names']}>
          <p>is one merge</p>
          {LAWS.map(({ name, meaning }) => (
            <p key={name}>
              <b>{name}</b> {meaning}
            </p>
          ))}
        </div>
        <section aria-label="The counter’s join">
          <header>
            <b>The counter’s join</b>
            <span role="status" data-holds={brokenTries === 0}>
              {tries === 1 ? '1 try' : `${tries} tries`}, {tally}
            </span>
          </header>
          <Equations results={lawsOfJoin(copies)} />
        </section>
        {operation === undefined ? (
          <section aria-label="The formulas" data-formulas>
            <header>For all copies x, y and z:</header>
            {LAWS.map(({ name, sides }) => (
              <p key={name}>{sides.map(termText).join(' = ')}</p>
            ))}
          </section>
        ) : (
          <section aria-label={operationWords[operation]}>
            <header data-choice>
              {lawOperations.map((other) => (
                <button
                  key={other}
                  type="button"
                  aria-pressed={other === operation && (isAnswerHidden || !isOpen)}
                  disabled={isAnswerHidden && other !== operation}
                  onClick={() => choose(other)}
                >
                  {operationWords[other]}
                </button>
              ))}
            </header>
            <Equations results={isOpen ? undefined : lawsOfOperation(copies, operation)} />
          </section>
        )}
      </div>
    </div>
  );
}
