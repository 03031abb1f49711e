/** The bar below the schedule: stepping, the choices that extend it, and the costs of both levels. */
import { ChevronLeft, ChevronRight, FastForward, Skull, Undo2 } from 'lucide-react';
import { bytesText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { commands } from '../../../base/ui/commands.ts';
import { Shortcut } from '../../../base/ui/Shortcut.tsx';
import type { CompareSession } from './compare-session.ts';
import type { Comparison } from './comparison.ts';
import { nextChoices } from './next-choices.ts';
import styles from './Compare.module.css';

interface CompareTrayProps {
  readonly comparison: Comparison;
  readonly session: CompareSession;
}

export function CompareTray({ comparison, session }: CompareTrayProps) {
  const choices = nextChoices(comparison);
  return (
    <section className={styles['tray']} aria-label="Next, in both">
      <IconButton
        label="Previous step"
        shortcut="ArrowLeft"
        onPress={() => session.select((step) => step - 1)}
      >
        <ChevronLeft size={18} aria-hidden />
      </IconButton>
      <IconButton
        label="Next step"
        shortcut="ArrowRight"
        onPress={() => session.select((step) => step + 1)}
      >
        <ChevronRight size={18} aria-hidden />
      </IconButton>
      <IconButton
        label="Take back the last step"
        shortcut="Backspace"
        onPress={() => session.takeBack()}
      >
        <Undo2 size={16} aria-hidden />
      </IconButton>
      <IconButton
        label="Play to the end"
        shortcut="Space"
        isDisabled={choices.length === 0}
        onPress={() => session.playToEnd()}
      >
        <FastForward size={16} aria-hidden />
      </IconButton>
      <b>Next, in both</b>
      <div className={styles['choices']}>
        {choices.length === 0 && 'Nothing is left to happen.'}
        {choices.map(({ label, mark, note }, at) => (
          <Button key={at} onPress={() => session.choose(at + 1)}>
            {at < commands.choose.keys.length && <Shortcut keys={String(at + 1)} />}
            {mark === 'crash' && <Skull size={14} aria-hidden />}
            <span>
              {label} {note !== undefined && <small>{note}</small>}
            </span>
          </Button>
        ))}
      </div>
      <table className={styles['costs']} aria-label="Costs">
        <thead>
          <tr>
            <td />
            <th scope="col">messages</th>
            <th scope="col">metadata</th>
          </tr>
        </thead>
        <tbody>
          {comparison.sides.map(({ level, play: { costs } }, at) => (
            <tr key={at}>
              <th scope="row">{levelWords(level)}</th>
              <td>{costs.messages}</td>
              <td>{bytesText(costs.carriedBytes)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
