/** A draft on trial: its diff, its figures beside those of what is published, and the way to publish it. */
import type { Draft } from '@stormglass/contract';
import { Link } from 'wouter';
import { discard } from '../../../author/saving/editor-draft.ts';
import { publishOpen } from '../../../author/library/publish-open.ts';
import { dagAddress } from '../../../base/address/addresses.ts';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { reloadQueries } from '../../../base/backend/queries.ts';
import { useDocument, useOpenDocument } from '../../../base/document/document-store.ts';
import { levelOf } from '../../../base/document/document.ts';
import { useLevelExceptions } from '../../../base/run/form/level-exceptions.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { StartTraffic } from '../../../base/traffic/StartTraffic.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { keptOf, worstLossOf } from '../updates.ts';
import type { Figures } from '../use-figures.ts';
import { DraftChanges } from './DraftChanges.tsx';
import { warningText } from '../../../base/text/repair-words.ts';
import { weakerContainersOf } from './neighbours.ts';
import { columnOf, COMPARED_ROWS, costText } from './repair-texts.ts';
import type { Offer } from './use-repairs.ts';
import styles from './Repair.module.css';

const SIDES = [
  ['published', 'Published'],
  ['draft', 'Draft'],
] as const;

function Comparison({ figures: { trial, traffic, lostKey } }: { readonly figures: Figures }) {
  const columns = SIDES.map(([side]) => columnOf(trial?.[side], lostKey));
  const shown = traffic?.of === 'draft' ? 'draft' : 'published';
  return (
    <table className={styles['compared']} data-testid="before-and-after">
      <thead>
        <tr>
          <th scope="col">Last traffic</th>
          {SIDES.map(([of, title]) => (
            <th key={of} scope="col">
              <button
                type="button"
                aria-pressed={of === shown}
                title="Show these runs"
                onClick={() => changeQuery({ of })}
              >
                {title}
              </button>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {COMPARED_ROWS.map((title, row) => (
          <tr key={title}>
            <th scope="row">{title}</th>
            {columns.map((cells, at) => (
              <td key={at} data-tone={cells[row]?.tone}>
                {cells[row]?.text}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface DraftTrialProps {
  readonly dag: string;
  readonly draft: Draft | undefined;
  readonly offer: Offer;
  readonly figures: Figures;
}

export function DraftTrial({ dag, draft, offer, figures }: DraftTrialProps) {
  const backend = useBackend();
  const { published, draft: tried } = figures.trial ?? {};
  const isPublishing = useOpenDocument((open) => open.isSaving);
  const exceptions = useLevelExceptions(dag, levelOf(useDocument()));
  const applied = offer.repairs.filter(({ kind }) => offer.applied.includes(kind));
  const warnings = new Set([offer, ...applied].flatMap((one) => one.warnings.map(warningText)));
  const kept = tried && keptOf(tried, figures.lostKey);
  const holds = kept !== undefined && kept.doubt === undefined;
  const lost = worstLossOf(published)?.count;
  const publish = async () => {
    await publishOpen(backend);
    await reloadQueries(backend);
  };
  return (
    <>
      <div className={styles['scrolled']}>
        <DraftChanges dag={dag} offer={offer} />
        {[...warnings].map((text) => (
          <Notice key={text} tone="warning">
            {text}
          </Notice>
        ))}
        {offer.applied.includes('serializable') &&
          exceptions.map(({ text, href }) => (
            <Notice key={text} tone="warning">
              {text} <Link href={href}>Change it</Link>, or its runs keep losing updates.
            </Notice>
          ))}
        {offer.applied.includes('serializable') &&
          weakerContainersOf(dag, offer.dags).map((name) => (
            <Notice key={name} tone="warning">
              <Link href={dagAddress(name)}>{name}</Link> contains this DAG. Run it at Serializable
              too, or its runs fail once you publish.
            </Notice>
          ))}
        <Comparison figures={figures} />
        {(applied.length > 0 || (tried?.restarted ?? 0) > 0) && (
          <p className={styles['quiet']}>{costText(tried ?? {})}</p>
        )}
      </div>
      <div className={styles['trial']}>
        {draft !== undefined && <StartTraffic dag={dag} draft={draft} isPrimary={!holds} />}
      </div>
      <div className={styles['actions']}>
        <Button
          variant={holds ? 'primary' : 'outline'}
          isPending={isPublishing}
          data-testid="save"
          onPress={() => void publish()}
        >
          Publish…
        </Button>
        <Button variant="plain" data-testid="discard" onPress={() => void discard(backend)}>
          Discard
        </Button>
        <p className={styles['quiet']}>
          Other callers get it once you publish.
          {lost !== undefined &&
            ` The ${countText(lost, 'lost update does', 'lost updates do')} not come back.`}
        </p>
      </div>
    </>
  );
}
