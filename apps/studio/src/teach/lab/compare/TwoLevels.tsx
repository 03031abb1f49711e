/** One order at two levels: two pictures side by side, and on a phone a switch between them. */
import type { ConsistencyLevel } from '@stormglass/core';
import { ChevronDown } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { levels, levelWords } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { changeLevels } from '../lab-store.ts';
import type { Both } from './differences.ts';
import styles from '../Lab.module.css';

const items = levels.map(({ level, words }) => ({ id: level, title: words }));

/** The heading of one side. The experiment's own level is on the right. */
export function SideLevel({
  both,
  side,
}: {
  readonly both: Both<ConsistencyLevel>;
  readonly side: 0 | 1;
}) {
  const label = side === 0 ? 'Left level' : 'Right level';
  const choose = (level: ConsistencyLevel) =>
    changeLevels(side === 0 ? [level, both[1]] : [both[0], level]);
  return (
    <span className={styles['level']}>
      <Menu label={label} items={items} chosen={both[side]} onChoose={choose}>
        <Button variant="plain" aria-label={`${label}: ${levelWords(both[side])}`}>
          {levelWords(both[side])}
          <ChevronDown size={15} aria-hidden />
        </Button>
      </Menu>
    </span>
  );
}

interface TwoLevelsProps {
  readonly both: Both<ConsistencyLevel>;
  readonly isNarrow: boolean;
  readonly pictures: Both<ReactNode>;
}

export function TwoLevels({ both, isNarrow, pictures: [left, right] }: TwoLevelsProps) {
  const [side, setSide] = useState(1);
  if (!isNarrow)
    return (
      <>
        {left}
        {right}
      </>
    );
  return (
    <>
      <div className={styles['switch']} role="group" aria-label="Shown level">
        {both.map((level, at) => (
          <TouchButton key={at} aria-pressed={at === side} onClick={() => setSide(at)}>
            {levelWords(level)}
          </TouchButton>
        ))}
      </div>
      {side === 0 ? left : right}
    </>
  );
}
