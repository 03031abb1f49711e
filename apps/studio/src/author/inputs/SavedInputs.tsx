/** The inputs that this browser keeps under a name, for one DAG or function. */
import { X } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import {
  changeForm,
  formOf,
  runFormStore,
  type Texts,
} from '../../base/document/run-form-store.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { areSame, withoutEmpty } from '../example/saved-name.ts';
import styles from './Inputs.module.css';

const NAME_LENGTH_MAX = 60;

interface SavedInputsProps {
  /** The name of the form in `runFormStore`. */
  readonly form: string;
  /** The inputs on the screen; `undefined` while one of them cannot be sent. */
  readonly texts: Texts | undefined;
  readonly onChoose: (texts: Texts) => void;
}

export function SavedInputs({ form, texts, onChoose }: SavedInputsProps) {
  const { saved } = useStore(runFormStore, (forms) => forms.get(form)) ?? formOf(form);
  const [typedName, setTypedName] = useState<string>();
  // The button takes the focus back from the field that it had opened.
  const [wasNaming, setWasNaming] = useState(false);
  const shown = texts && withoutEmpty(texts);
  const name = typedName?.trim() ?? '';
  function save() {
    if (shown === undefined || name === '') return;
    changeForm(form, { saved: new Map(saved).set(name, shown) });
    setTypedName(undefined);
  }
  return (
    <div className={styles['saved']}>
      {saved.size > 0 && (
        <ul aria-label="Saved inputs">
          {[...saved].map(([title, kept]) => (
            <li key={title} data-current={shown !== undefined && areSame(shown, kept)}>
              <Button size="small" variant="plain" onPress={() => onChoose(kept)}>
                {title}
              </Button>
              <IconButton
                label={`Forget ${title}`}
                onPress={() =>
                  changeForm(form, { saved: new Map([...saved].filter(([one]) => one !== title)) })
                }
              >
                <X size={14} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      {typedName === undefined ? (
        <Button
          size="small"
          autoFocus={wasNaming}
          isDisabled={shown === undefined}
          onPress={() => {
            setWasNaming(true);
            setTypedName('');
          }}
        >
          Save these inputs
        </Button>
      ) : (
        <div className={styles['naming']}>
          <Field
            label="Name of these inputs"
            autoFocus
            maxLength={NAME_LENGTH_MAX}
            value={typedName}
            onChange={setTypedName}
            onKeyDown={(event) => {
              if (event.key === 'Enter') {
                event.preventDefault();
                save();
              } else if (event.key === 'Escape') setTypedName(undefined);
              else event.continuePropagation();
            }}
          />
          <Button isDisabled={name === '' || shown === undefined} onPress={save}>
            {saved.has(name) ? 'Replace' : 'Save'}
          </Button>
        </div>
      )}
    </div>
  );
}
