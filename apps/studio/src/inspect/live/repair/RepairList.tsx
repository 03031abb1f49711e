/** The repairs of a lost update. Each opens as a draft, or at its line in the code. */
import type { Repair } from '@stormglass/functions/repair';
import { ArrowRight, Code, Lock, Pencil } from 'lucide-react';
import { Link } from 'wouter';
import { codeAddress } from '../../../base/address/addresses.ts';
import { REPAIR_TITLES } from '../../../base/text/repair-words.ts';
import { hasCaveat, linesText, repairText } from './repair-texts.ts';
import type { Offer } from './use-repairs.ts';
import { lazyComponent } from '../../../base/ui/lazy-component.ts';
import { Suspense } from '../../../base/ui/Suspense.tsx';
import styles from './Repair.module.css';

const BlockRepairs = lazyComponent(async () => (await import('./BlockRepairs.tsx')).BlockRepairs);

export function RepairTitle({ kind }: Pick<Repair, 'kind'>) {
  const [words, code] = REPAIR_TITLES[kind];
  return (
    <>
      {words} {code !== undefined && <code>{code}</code>}
    </>
  );
}

interface RepairListProps {
  readonly dag: string;
  readonly offer: Offer;
  readonly lostKey: string;
  readonly onApplied: (repair: Repair | 'count') => void;
}

export function RepairList({ dag, offer, lostKey, onApplied }: RepairListProps) {
  const { place, node, repairs, apply } = offer;
  if (offer.block !== undefined)
    return (
      <Suspense>
        <BlockRepairs offer={offer} put={offer.block} lostKey={lostKey} onApplied={onApplied} />
      </Suspense>
    );
  const addressOf = (line: number | undefined, repair?: string) =>
    codeAddress({ dag, node }, { code: place?.function ?? '', line, repair });
  const choiceOf = (repair: Repair) => {
    const { kind, draft } = repair;
    const Icon = draft === undefined ? Pencil : kind === 'update' ? Code : Lock;
    const detail = repairText(repair, place);
    const content = (
      <>
        <Icon size={16} aria-hidden />
        <b>
          <RepairTitle kind={kind} />
        </b>
        <span>{detail}</span>
        {draft !== undefined && <ArrowRight size={16} aria-hidden />}
      </>
    );
    const choose = () => {
      apply(repair);
      onApplied(repair);
    };
    const control = {
      'data-testid': `repair-${kind}`,
      'data-warns': hasCaveat(repair),
      title: detail,
      onClick: choose,
    };
    return draft === undefined ? (
      <Link href={addressOf(place?.putLine, kind)} {...control}>
        {content}
      </Link>
    ) : (
      <button type="button" {...control}>
        {content}
      </button>
    );
  };
  return (
    <>
      <p className={styles['quiet']}>
        {place !== undefined && (
          <>
            <b>{node ?? place.function}</b>{' '}
            <span title={lostKey}>
              {place.getLine === undefined ? 'puts it' : 'gets, then puts'}
            </span>
            : <Link href={addressOf(place.getLine ?? place.putLine)}>{linesText(place)}</Link>.{' '}
          </>
        )}
        {repairs.length === 0 &&
          'Change the code by hand, so that cloud.update or cloud.merge writes the key.'}
      </p>
      <ul className={styles['repairs']}>
        {repairs.map((repair) => (
          <li key={repair.kind}>{choiceOf(repair)}</li>
        ))}
      </ul>
    </>
  );
}
