/** The Lab's screen, with its states before the first outcome and after a failure. */
import type { Experiment } from '@stormglass/contract/lab';
import { Button } from '../../../base/ui/Button.tsx';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { HeadlineBand } from '../../../inspect/step/HeadlineBand.tsx';
import { changeView } from '../lab-store.ts';
import { SetupButton } from '../setup/SetupButton.tsx';
import { goToStart, undoStep } from '../play/play-actions.ts';
import { forgetPlays, shownLines } from '../play-cache.ts';
import { Player } from './Player.tsx';
import { usePlayed } from '../play/use-played.ts';
import stepStyles from '../../../inspect/step/Step.module.css';
import messageStyles from '../../../base/ui/Message.module.css';

export function PlayScreen({ experiment }: { readonly experiment: Experiment }) {
  const played = usePlayed();
  if (played === undefined) {
    return (
      <main className={stepStyles['step']} aria-busy>
        <HeadlineBand sentence={['The cluster starts…']} isPresenting={false} />
      </main>
    );
  }
  return played.ok ? (
    <Player played={played.value} />
  ) : (
    <Failed step={shownLines(experiment).length} detail={played.failure.detail} />
  );
}

function retry(): void {
  forgetPlays();
  changeView({});
}

function Failed({ step, detail }: { readonly step: number; readonly detail: string }) {
  useCommandKeys({ 'previous-step': undoStep, 'take-back': undoStep, 'first-step': goToStart });
  return (
    <main className={messageStyles['message']}>
      <h2 className={messageStyles['title']}>
        {step === 0 ? 'This cannot be played' : `This cannot be played up to step ${step}`}
      </h2>
      <p className={messageStyles['text']} role="alert">
        {detail}
      </p>
      <div className={messageStyles['actions']}>
        {step > 0 && (
          <Button variant="primary" onPress={undoStep}>
            Undo step
          </Button>
        )}
        <SetupButton />
        <Button onPress={retry}>Try again</Button>
      </div>
    </main>
  );
}
