/** The examples that come with the server: three, and the rest on request. */
import type { Example } from '@stormglass/contract';
import { useId, useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { Button } from '../../base/ui/Button.tsx';
import { Thumbnail } from './Thumbnail.tsx';
import { useOpenExample } from './use-open-example.tsx';
import styles from './StartScreen.module.css';

/** The first three, each with a text that is read at a glance. */
const FIRST: ReadonlyMap<string, string> = new Map([
  ['composition', 'Two functions and one line. The smallest DAG.'],
  ['order', 'A review, a busy bank, and a way to give the items back.'],
  ['timeline', 'Two concurrent posts. Vectors show that neither saw the other.'],
]);

function ExampleCard({ example, text }: { readonly example: Example; readonly text: string }) {
  const { open, isOpening, feedback } = useOpenExample(example);
  return (
    <li>
      <AriaButton
        className={styles['card'] ?? ''}
        data-testid={`example-${example.id}`}
        isDisabled={isOpening}
        onPress={open}
      >
        {example.graph && <Thumbnail dag={example.graph} />}
        <span>
          <b>{example.title}</b>
          {isOpening ? 'Setting it up…' : text}
        </span>
      </AriaButton>
      {feedback}
    </li>
  );
}

interface ExamplesProps {
  readonly title: string;
  readonly examples: readonly Example[];
}

export function Examples({ title, examples }: ExamplesProps) {
  const id = useId();
  const [isWhole, setWhole] = useState(false);
  const first = examples.filter((example) => FIRST.has(example.id));
  const shown = isWhole
    ? [...first, ...examples.filter((example) => !FIRST.has(example.id))]
    : first;
  return (
    <section aria-labelledby={id} className={styles['examples']}>
      <h2 id={id}>{title}</h2>
      <Button
        variant="link"
        data-testid="all-examples"
        aria-expanded={isWhole}
        onPress={() => setWhole(!isWhole)}
      >
        {isWhole ? 'Only three' : `All ${examples.length} examples`}
      </Button>
      <ul>
        {shown.map((example) => (
          <ExampleCard
            key={example.id}
            example={example}
            text={(!isWhole && FIRST.get(example.id)) || example.summary}
          />
        ))}
      </ul>
    </section>
  );
}
