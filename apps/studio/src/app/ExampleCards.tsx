/**
 * The examples that come with the server. Pressing one installs it and opens it.
 */
import { installExample } from '@stormglass/client';
import type { Example, ExampleInstalled } from '@stormglass/contract';
import { ArrowRight } from 'lucide-react';
import { useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { useLocation } from 'wouter';
import { useBackend } from '../base/backend/backend.ts';
import { Button } from '../base/ui/Button.tsx';
import { Dialog } from '../base/ui/Dialog.tsx';
import { namesText } from '../base/text/phrases.ts';
import { dagAddress, liveAddress } from '../base/address/addresses.ts';
import { Thumbnail } from '../base/graph/Thumbnail.tsx';
import { Panel } from '../inspect/health/Panel.tsx';
import { fillForm } from './example-arguments.ts';
import styles from './StartScreen.module.css';

function noteOf(example: Example, { dag, keyPrefix }: ExampleInstalled): string | null {
  if (keyPrefix !== undefined)
    return `You have keys like this example’s, so its own begin with “${keyPrefix}”.`;
  return dag === example.dag
    ? null
    : `${example.dag} was changed. This is a copy of the example as delivered.`;
}

interface ExampleCardProps {
  readonly example: Example;
  /** Only a button with the title. */
  readonly isSmall?: boolean;
}

function ExampleCard({ example, isSmall = false }: ExampleCardProps) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const [isOpening, setOpening] = useState(false);
  const [error, setError] = useState<string>();
  const [changed, setChanged] = useState<ExampleInstalled>();

  function show(installed: ExampleInstalled) {
    fillForm(installed.dag, example);
    const note = noteOf(example, installed);
    // Only the editor shows a note.
    const isLive = example.traffic !== undefined && note === null;
    navigate((isLive ? liveAddress : dagAddress)(installed.dag), { state: note });
  }

  async function open(restoreKeys = false) {
    setChanged(undefined);
    setOpening(true);
    setError(undefined);
    const response = await installExample(backend, example.id, { restoreKeys });
    setOpening(false);
    if (!response.ok) {
      setError(response.problem.detail);
      return;
    }
    if (response.value.changedKeys === undefined) show(response.value);
    else setChanged(response.value);
  }

  const control = {
    'data-testid': `example-${example.id}`,
    isDisabled: isOpening,
    onPress: () => void open(),
  };
  return (
    <li className={styles['cardItem']}>
      {isSmall ? (
        <Button size="small" {...control}>
          {example.title}
        </Button>
      ) : (
        <AriaButton className={styles['card'] ?? ''} {...control}>
          {example.graph && <Thumbnail dag={example.graph} className={styles['cardPicture']} />}
          <span className={styles['cardTitle']}>
            {example.title}
            <ArrowRight size={16} aria-hidden />
          </span>
          <span className={styles['cardText']}>
            {isOpening ? 'Setting it up…' : example.summary}
          </span>
        </AriaButton>
      )}
      {error === undefined ? null : (
        <p role="alert" className={styles['cardError']}>
          {error}
        </p>
      )}
      {changed?.changedKeys !== undefined && (
        <Dialog
          title="The data of this example was changed"
          isOpen
          onClose={() => setChanged(undefined)}
          actions={
            <>
              <Button onPress={() => void open(true)}>Restore</Button>
              <Button variant="primary" onPress={() => show(changed)}>
                Open with the changes
              </Button>
            </>
          }
        >
          Restore writes the delivered data over {namesText(changed.changedKeys)}, for everybody on
          this server.
        </Dialog>
      )}
    </li>
  );
}

interface ExamplesProps {
  readonly examples: readonly Example[];
}

export function ExampleCards({ examples }: ExamplesProps) {
  return (
    <ul className={styles['cards']}>
      {examples.map((example) => (
        <ExampleCard key={example.id} example={example} />
      ))}
    </ul>
  );
}

/** The examples for somebody with work of their own: a row of buttons, which unfolds to the cards. */
export function ExampleRow({ examples }: ExamplesProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <Panel
      title="Examples"
      aside={
        <>
          {!isUnfolded && (
            <ul className={styles['exampleRow']}>
              {examples.map((example) => (
                <ExampleCard key={example.id} example={example} isSmall />
              ))}
            </ul>
          )}
          <Button size="small" aria-expanded={isUnfolded} onPress={() => setUnfolded(!isUnfolded)}>
            {isUnfolded ? 'Fold' : 'Show all'}
          </Button>
        </>
      }
    >
      {isUnfolded && <ExampleCards examples={examples} />}
    </Panel>
  );
}
