/** The buttons that stop or kill a machine, and the question that they ask first. */
import { killMachine, stopMachine } from '@stormglass/client';
import { useBackend } from '../../base/backend/backend.ts';
import { countText } from '../../base/text/format-amount.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import type { MachineRow } from './machine-rows.ts';

export interface Ending {
  readonly machine: MachineRow;
  readonly how: 'stop' | 'kill';
}

interface EndButtonsProps {
  readonly machine: MachineRow;
  readonly isLive: boolean;
  readonly onEnd: (ending: Ending) => void;
}

export function EndButtons({ machine, isLive, onEnd }: EndButtonsProps) {
  const { id, state } = machine;
  const button = (how: Ending['how'], text: string, isPossible: boolean) => (
    <Button
      variant="plain"
      size="small"
      aria-label={`${text} machine ${id}`}
      data-testid={`${how}-${id}`}
      isDisabled={!isLive || !isPossible}
      onPress={() => onEnd({ machine, how })}
    >
      {text}
    </Button>
  );
  return (
    <>
      {button('stop', 'Stop', state === 'ready')}
      {button('kill', 'Kill', state === 'ready' || state === 'draining')}
    </>
  );
}

interface EndDialogProps extends Ending {
  readonly isLast: boolean;
  readonly onKilled: () => void;
  readonly onClose: () => void;
}

export function EndDialog({ machine, how, isLast, onKilled, onClose }: EndDialogProps) {
  const backend = useBackend();
  const { id, nodes, isController } = machine;
  const verb = how === 'kill' ? 'Kill' : 'Stop';
  const held = countText(nodes.length, 'storage node');
  const end = async () => {
    const response = await (how === 'kill' ? killMachine : stopMachine)(backend, id);
    if (!response.ok) return response.problem.detail;
    if (how === 'kill') onKilled();
    return undefined;
  };
  const consequence =
    how === 'kill'
      ? `Its process ends immediately. When its lease has run out, the others take its ${held}; requests for their keys wait until then.`
      : `It hands its ${held} to the others, finishes its runs and exits.`;
  return (
    <ActionDialog
      title={`${verb} machine ${id}?`}
      action={`${verb} ${id}`}
      cancel="Keep it"
      variant="danger"
      perform={end}
      onClose={onClose}
    >
      <p>
        {isLast ? 'It is the last machine, so nothing answers until one starts.' : consequence}{' '}
        Nothing that was acknowledged is lost.
      </p>
      {isController && !isLast && (
        <p>Another machine becomes the controller, and this page connects to it.</p>
      )}
    </ActionDialog>
  );
}
