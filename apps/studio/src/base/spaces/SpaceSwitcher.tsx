/** Names this page's space, and opens a dialog with its usage and the other spaces. */
import type { PersonDetail, SpaceDetail } from '@stormglass/contract';
import { containing, SPACE_LIMITS } from '@stormglass/core';
import { ChevronsUpDown, Users } from 'lucide-react';
import { useState } from 'react';
import { useAuth } from '../backend/use-rights.ts';
import { countText } from '../text/format-amount.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { Field } from '../ui/Field.tsx';
import { Notice } from '../ui/Notice.tsx';
import { addressIn, contentsText, sizeText, spaceTitle } from './space-texts.ts';
import { useSpaces } from './use-spaces.ts';
import { WorkTogether } from './WorkTogether.tsx';
import styles from './Spaces.module.css';

/** A longer list gets a search field. */
const UNFILTERED_MAX = 6;
const NEARLY_FULL = 0.9;

const numberText = (count: number): string => count.toLocaleString('en');

const METERS = [
  { limit: 'functions', label: 'Functions', textOf: numberText },
  { limit: 'keys', label: 'Keys', textOf: numberText },
  { limit: 'bytes', label: 'Data', textOf: sizeText },
] as const;

function Usage({ space }: { readonly space: SpaceDetail }) {
  if (space.kind === 'main') return <p>This space has no limits. Only the owner sees it.</p>;
  return (
    <>
      <dl className={styles['usage']}>
        {METERS.map(({ limit, label, textOf }) => {
          const share = Math.min(1, space[limit] / SPACE_LIMITS[limit]);
          return (
            <div key={limit}>
              <dt>{label}</dt>
              <dd>
                <strong>{textOf(space[limit])}</strong> of {textOf(SPACE_LIMITS[limit])}
                <span className={styles['meter']} data-full={share >= NEARLY_FULL} aria-hidden>
                  {share > 0 && <span style={{ width: `${share * 100}%` }} />}
                </span>
              </dd>
            </div>
          );
        })}
      </dl>
      <p>
        {space.mayChange
          ? `One run at a time, with ${SPACE_LIMITS.timeoutMs / 1_000} s and ${SPACE_LIMITS.memoryMb} MB of memory.`
          : 'You can read this space, but not change it.'}
        {space.people.length > 1 &&
          ` ${countText(space.people.length, 'person', 'people')} work here.`}
      </p>
    </>
  );
}

interface OtherSpacesProps {
  readonly spaces: readonly SpaceDetail[];
  readonly person: PersonDetail | undefined;
}

function OtherSpaces({ spaces, person }: OtherSpacesProps) {
  const [searchText, setSearchText] = useState('');
  const matchesSearch = containing(searchText);
  const found = spaces.filter((space) => matchesSearch(spaceTitle(space, person)));
  return (
    <>
      <h3 className={styles['heading']}>Go to another space</h3>
      {spaces.length > UNFILTERED_MAX && (
        <Field
          label="Find a space"
          placeholder="Find a space"
          isLabelHidden
          value={searchText}
          onChange={setSearchText}
        />
      )}
      <ul className={styles['list']} data-long={spaces.length > UNFILTERED_MAX}>
        {found.map((space) => (
          <li key={space.space}>
            <a href={addressIn(space.space, person, '/')}>
              <strong>{spaceTitle(space, person)}</strong>
              <small>
                {contentsText(space)}
                {!space.mayChange && ' · read-only'}
              </small>
            </a>
          </li>
        ))}
        {found.length === 0 && <li className={styles['none']}>No space has this name.</li>}
      </ul>
    </>
  );
}

function SpacesDialog({
  title,
  onClose,
}: {
  readonly title: string;
  readonly onClose: () => void;
}) {
  const { person, spaces, current, problem } = useSpaces();
  const [isSharing, setSharing] = useState(false);
  if (current === undefined && problem === undefined) return null;
  const others = spaces.filter((space) => space !== current);
  return (
    <Dialog
      title={title}
      isOpen
      onClose={onClose}
      actions={
        <>
          {current?.mayShare === true && (
            <Button onPress={() => setSharing(true)}>
              <Users size={16} aria-hidden />
              Work together
            </Button>
          )}
          <Button onPress={onClose}>Close</Button>
        </>
      }
    >
      <div className={styles['stack']}>
        {problem !== undefined && <Notice tone="danger">{problem.detail}</Notice>}
        {current !== undefined && <Usage space={current} />}
        {others.length > 0 && <OtherSpaces spaces={others} person={person} />}
      </div>
      {isSharing && current !== undefined && (
        <WorkTogether space={current} onClose={() => setSharing(false)} />
      )}
    </Dialog>
  );
}

export function SpaceSwitcher() {
  const title = useAuth(({ space, person }) =>
    space === undefined ? 'Main' : spaceTitle(space, person),
  );
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        size="small"
        aria-label={`Space: ${title}`}
        aria-haspopup="dialog"
        onPress={() => setOpen(true)}
      >
        <span data-space className={styles['title']}>
          {title}
        </span>
        <ChevronsUpDown size={12} aria-hidden />
      </Button>
      {isOpen && <SpacesDialog title={title} onClose={() => setOpen(false)} />}
    </>
  );
}
