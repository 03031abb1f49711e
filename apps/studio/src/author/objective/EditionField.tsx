/** Offers the newest edition to a function, a DAG or a trigger, and says what it changes. */
import {
  type DefinitionTrait,
  editionChangesOf,
  NEWEST_EDITION,
  type WithEdition,
} from '@stormglass/core';
import { useId } from 'react';
import styles from './EditionField.module.css';

interface EditionFieldProps {
  readonly traits: readonly DefinitionTrait[];
  /** The settings in the form. */
  readonly settings: WithEdition;
  /** The edition that the definition had when the form was opened. */
  readonly before: number | undefined;
  readonly isDisabled?: boolean;
  readonly onChange: (edition: number | undefined) => void;
}

export function EditionField({
  traits,
  settings,
  before,
  isDisabled,
  onChange,
}: EditionFieldProps) {
  const id = useId();
  const isOffered = before !== NEWEST_EDITION;
  const after = isOffered ? NEWEST_EDITION : settings.edition;
  const changes = editionChangesOf(
    traits,
    { ...settings, edition: before },
    { ...settings, edition: after },
  );
  const lead = isOffered ? 'With it:' : 'Without it:';
  return (
    <div className={styles['edition']}>
      <label>
        <input
          type="checkbox"
          checked={settings.edition === NEWEST_EDITION}
          disabled={isDisabled}
          aria-describedby={after === before ? undefined : id}
          onChange={({ target }) => onChange(target.checked ? NEWEST_EDITION : undefined)}
        />
        Safer defaults of the edition {NEWEST_EDITION}
      </label>
      {after !== before && (
        <div id={id} className={styles['changes']} data-testid="edition-changes">
          {changes.length === 0 ? 'It changes nothing here.' : lead}
          <ul>
            {changes.map(({ setting, detail }) => (
              <li key={setting}>{detail}</li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}
