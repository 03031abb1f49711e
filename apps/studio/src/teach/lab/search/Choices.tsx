/** Everything that could have come at one step, each with its odds. A choice opens in Play. */
import {
  type Experiment,
  type FoundWay,
  isMessageMove,
  type Odds,
  oddsText,
  parseMove,
} from '@stormglass/contract/lab';
import { type ReactNode, useRef } from 'react';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { Shortcut } from '../../../base/ui/Shortcut.tsx';
import { openWay } from '../lab-store.ts';
import { percentOf } from './Stair.tsx';
import { useCells } from './use-cells.ts';
import styles from './Find.module.css';

const DIGITS = 9;

interface ChoicesProps {
  readonly experiment: Experiment;
  readonly way: FoundWay;
  readonly step: number;
  readonly followed: string | undefined;
  readonly isSettled: boolean;
}

function isMessage(line: string): boolean {
  const move = parseMove(line);
  return move !== undefined && isMessageMove(move);
}

export function Choices(props: ChoicesProps) {
  const { way, step, followed } = props;
  const taken = way.lines[step - 1];
  const choices = (way.choices[step - 1] ?? []).toSorted(
    (a, b) => Number(b.line === taken) - Number(a.line === taken),
  );
  const list = useRef<HTMLUListElement>(null);
  const play = (line: string | undefined) => {
    if (line !== undefined)
      openWay(
        [...way.lines.slice(0, step - 1), line],
        { mode: 'play', key: followed },
        { setup: way.setup },
      );
  };
  /** Applies to the message that has the focus, or else to the first. */
  const intercept = (verb: 'hold' | 'drop') => {
    const focused = choices.filter((_, at) => list.current?.children[at]?.matches(':focus-within'));
    const message = [...focused, ...choices].find(({ line }) => isMessage(line));
    play(message && `${verb} ${message.line}`);
  };
  useCommandKeys({
    choose: (digit = 1) => play(choices[digit - 1]?.line),
    hold: () => intercept('hold'),
    drop: () => intercept('drop'),
  });
  return (
    <section className={styles['choices']} aria-label="Choices">
      <h3>
        At step {step}{' '}
        {choices.length === 1 ? 'the search had no other choice' : 'one of these could come next'}
      </h3>
      <ul ref={list}>
        {choices.map(({ line, odds }, at) => (
          <Choice key={line} {...props} line={line} odds={odds} digit={at + 1}>
            {line === taken ? (
              <span>this happened</span>
            ) : (
              <Button size="small" onPress={() => play(line)}>
                Play this
              </Button>
            )}
            {isMessage(line) && (
              <>
                <Button size="small" onPress={() => play(`hold ${line}`)}>
                  Hold
                </Button>
                <Button size="small" onPress={() => play(`drop ${line}`)}>
                  Drop
                </Button>
              </>
            )}
          </Choice>
        ))}
      </ul>
    </section>
  );
}

interface ChoiceProps extends ChoicesProps {
  readonly line: string;
  readonly odds: Odds;
  readonly digit: number;
  readonly children: ReactNode;
}

function Choice({
  experiment,
  way,
  step,
  followed,
  isSettled,
  line,
  odds,
  digit,
  children,
}: ChoiceProps) {
  const lines = [...way.lines.slice(0, step - 1), line];
  const { label = line, mark } =
    useCells(experiment, lines, followed, isSettled && digit <= DIGITS).at(-1) ?? {};
  return (
    <li
      data-taken={digit === 1}
      aria-label={`${digit}, ${label}, ${odds.ways === 0 ? '' : 'breaks the rule in '}${oddsText(odds)}`}
    >
      <div>
        {digit <= DIGITS && <Shortcut keys={`${digit}`} />}
        {mark !== undefined && mark !== 'crash' && <Mark kind={mark} />}
        <b className="ellipsis" title={label}>
          {label}
        </b>
      </div>
      <div>
        <span className={styles['bar']}>
          <span style={{ width: `${percentOf(odds)}%` }} />
        </span>
        {oddsText(odds)}
      </div>
      <div className={styles['buttons']}>{children}</div>
    </li>
  );
}
