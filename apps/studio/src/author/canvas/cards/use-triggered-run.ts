/** The input of the shown run if a trigger has started it. It takes the place of the example's. */
import { parseJsonText } from '@stormglass/core';
import { useRun } from '../../../base/backend/run-store.ts';
import { isRecord } from '../../../base/document/stored-document.ts';
import { useNodeRun } from '../../../base/document/use-node-run.ts';
import { inputRowsOf } from '../../../base/run/form/input-rows.ts';
import { textsOfRun } from '../../../base/run/form/texts-of-run.ts';
import { useInput } from '../../../base/run/form/use-input.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import type { StartField } from '../measure/start-rows.ts';
import { fieldValueText } from './use-start.ts';

/** The trace has kept no such value, or only its beginning. */
const NOT_KNOWN = '?';

export function useTriggeredRun() {
  const trigger = useRun(({ outcome }) => outcome?.trigger);
  const nodes = useRun((run) => (run.outcome?.trigger === undefined ? undefined : run.nodes));
  const received = useNodeRun(useDrawing().start.receiver?.id)?.result;
  const { shown } = useInput();
  if (trigger === undefined || nodes === undefined) return undefined;
  const parsed = parseJsonText(received ?? '');
  const request = parsed.ok && isRecord(parsed.value) && new Map(Object.entries(parsed.value));
  const texts = textsOfRun(shown, nodes);
  const ports = inputRowsOf(shown, texts);
  function valueOf({ name, chip }: StartField): string {
    if (chip === undefined) return ports.find((port) => port.name === name)?.value ?? NOT_KNOWN;
    return request === false ? NOT_KNOWN : fieldValueText(request.get(name));
  }
  return { trigger, valueOf };
}
