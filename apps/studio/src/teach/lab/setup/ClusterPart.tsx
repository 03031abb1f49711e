/** The form for the simulated cluster: its workers, storage nodes, clock and seed, and restarts. */
import type { Experiment } from '@stormglass/contract/lab';
import { countText } from '../../../base/text/format-amount.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { PlacementFields } from './PlacementFields.tsx';
import { type PartProps, usePart } from './use-part.ts';
import styles from './Setup.module.css';

const namesIn = (text: string): string[] => text.split(/[\s,]+/u).filter((name) => name !== '');

function startMsOf(text: string): number | undefined {
  if (text.trim() === '') return undefined;
  const startMs = Date.parse(text.trim());
  if (startMs >= 0) return startMs;
  throw new Error('The start time must be a date since 1970, such as 2026-03-01T10:40Z.');
}

const textsOf = ({ title = '', workers, storages, seed, startMs }: Experiment) => ({
  title,
  workers: workers.join(', '),
  storages: storages.join(', '),
  seed,
  start: startMs === undefined ? '' : (new Date(startMs).toJSON() ?? ''),
});

const textFields = [
  ['workers', 'Workers', 'Names, separated by commas'],
  ['storages', 'Storage nodes', 'Names, separated by commas'],
  ['seed', 'Seed', 'Decides random numbers, and the order when the cluster continues by itself'],
  ['start', 'Start time', 'ISO 8601. Empty means later than all data'],
  ['title', 'Title of the experiment', 'Travels with its link and its file'],
] as const;

export function ClusterPart({ experiment, onChange }: PartProps) {
  const { dag, stamps, retryPlacements = [] } = experiment;
  const [form, edit] = usePart(
    () => ({ ...textsOf(experiment), stamps, retries: retryPlacements }),
    (edited) => ({
      title: edited.title === '' ? undefined : edited.title,
      workers: namesIn(edited.workers),
      storages: namesIn(edited.storages),
      seed: edited.seed,
      startMs: startMsOf(edited.start),
      stamps: edited.stamps,
      retryPlacements: edited.retries.length === 0 ? undefined : edited.retries,
    }),
    onChange,
  );
  const { retries } = form;
  return (
    <>
      <div className={styles['fields']}>
        {textFields.map(([field, label, hint]) => (
          <Field
            key={field}
            label={label}
            hint={hint}
            value={form[field]}
            onChange={(text) => edit({ [field]: text })}
          />
        ))}
      </div>
      {[...retries.entries()].map(([at, placement]) => (
        <section key={at} aria-label={`Attempt ${at + 2}`}>
          <header>
            <h3>Attempt {at + 2} of the main run</h3>
            <Button size="small" onPress={() => edit({ retries: retries.toSpliced(at, 1) })}>
              Remove attempt {at + 2}
            </Button>
          </header>
          <div className={styles['fields']}>
            <PlacementFields
              dag={dag}
              workers={[...new Set(namesIn(form.workers))]}
              placement={placement}
              onChange={(changed) => edit({ retries: retries.with(at, changed) })}
            />
          </div>
        </section>
      ))}
      <div className={styles['buttons']}>
        <Button size="small" onPress={() => edit({ retries: [...retries, {}] })}>
          Place the nodes after a restart
        </Button>
        {form.stamps !== undefined && form.stamps.length > 0 && (
          <Button size="small" onPress={() => edit({ stamps: undefined })}>
            Forget the recorded clocks of {countText(form.stamps.length, 'write')}
          </Button>
        )}
      </div>
    </>
  );
}
