/** The headline while no run is shown: the first thing to fix, or else what the example will do. */
import { openPanel } from '../../base/document/panel-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import { commands } from '../../base/ui/commands.ts';
import { Shortcut } from '../../base/ui/Shortcut.tsx';
import { useSketch } from '../drawing/use-drawing.ts';
import { withCode } from '../paths/Words.tsx';
import { useRollbacks } from '../triggers/use-rollbacks.ts';
import { usePreview } from './example-store.ts';
import { exampleWordsOf } from './example-words.ts';
import { isOpenWarning } from '../problems/find-problems.ts';
import { showProblem } from '../problems/show-problem.ts';
import { useProblems } from '../problems/use-problems.ts';
import styles from './ExampleHeadline.module.css';

/** A longer sentence gets smaller print, and two lines. */
const SHORT_LENGTH_MAX = 72;

interface WordsProps {
  readonly tone: 'example' | 'plain' | 'amber' | 'fails';
  readonly lead: string;
  readonly rest: string;
}

const Words = ({ tone, lead, rest }: WordsProps) => (
  <p
    className={styles['words']}
    data-tone={tone}
    data-long={lead.length + rest.length > SHORT_LENGTH_MAX}
    data-testid="example-headline"
    title={`${lead} ${rest}`.replaceAll('`', '')}
  >
    <span>{withCode(lead)}</span> <span>{withCode(rest)}</span>
  </p>
);

export function ExampleHeadline() {
  const [sketch, preview, problems] = [useSketch(), usePreview(), useProblems()];
  const fault = problems.find(({ severity }) => severity === 'error');
  // The example's own sentence ends with the warning of a lost update.
  const warning = problems.find(
    (problem) => isOpenWarning(problem) && problem.kind !== 'lost-update',
  );
  const { lead, rest, failing } = exampleWordsOf(sketch, preview, useRollbacks());
  const missing = problems.filter(({ kind }) => kind === 'empty').length;
  if (fault !== undefined)
    return (
      <div className={styles['line']}>
        <Words
          tone="amber"
          lead={
            fault.kind === 'empty' && missing > 1
              ? `${missing} values are missing.`
              : fault.headline[0]
          }
          rest={fault.headline[1]}
        />
        <Button data-testid="show-fault" onPress={() => showProblem(fault)}>
          {fault.kind === 'empty' ? 'Fill it in' : 'Show it'}
          <Shortcut keys={commands['next-mark'].keys[0]} />
        </Button>
      </div>
    );
  if (failing !== undefined)
    return (
      <div className={styles['line']}>
        <Words tone="fails" lead={lead} rest={rest} />
        <Button
          onPress={() => openPanel(failing, preview.cards.get(failing)?.error?.at?.join('.'))}
        >
          Show it
        </Button>
      </div>
    );
  const [doubted, { error } = { error: undefined }] =
    preview.cards.entries().find(([, { doubt }]) => doubt !== undefined) ?? [];
  if (doubted !== undefined && error !== undefined)
    return (
      <div className={styles['line']}>
        <Words
          tone="amber"
          lead={`A run that reaches ${doubted} would fail.`}
          rest={error.message}
        />
        <Button onPress={() => openPanel(doubted, error.at?.join('.'))}>Show it</Button>
      </div>
    );
  if (warning === undefined)
    return <Words tone={lead.endsWith('.') ? 'plain' : 'example'} lead={lead} rest={rest} />;
  const words = <Words tone="amber" lead={warning.headline[0]} rest={warning.headline[1]} />;
  // A mark has its own button beside the headline.
  if (warning.mark !== undefined) return words;
  return (
    <div className={styles['line']}>
      {words}
      <Button onPress={() => showProblem(warning)}>Show it</Button>
    </div>
  );
}
