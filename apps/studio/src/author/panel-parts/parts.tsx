/** The parts from which the body of every panel is laid out. */
import { ChevronRight, Plus } from 'lucide-react';
import {
  type ComponentProps,
  createContext,
  type ReactNode,
  use,
  useId,
  useRef,
  useState,
} from 'react';
import {
  Button as AriaButton,
  type ButtonProps,
  ToggleButton,
  ToggleButtonGroup,
} from 'react-aria-components';
import { focusIn, useAnyAskedRow, useAskedRow } from './use-asked-row.ts';
import styles from './Parts.module.css';

/** The frame's parts of every body: the rows above the form, and the node's part of the shown run. */
export const AroundBody = createContext<{ readonly top?: ReactNode; readonly ran?: ReactNode }>({});

interface PanelBodyProps {
  /** The column at the left. */
  readonly fields?: ReactNode;
  readonly children: ReactNode;
  /** Stays in view below the form. */
  readonly foot?: ReactNode;
}

export function PanelBody({ fields, children, foot }: PanelBodyProps) {
  const { top, ran } = use(AroundBody);
  const form = useRef<HTMLDivElement>(null);
  useAnyAskedRow(form);
  const hasFoot = Boolean(foot) || (Boolean(fields) && Boolean(ran));
  return (
    <div className={styles['body']} data-with-fields={Boolean(fields)}>
      <div ref={form} className={styles['form']}>
        {top}
        {children}
        {!hasFoot && ran}
      </div>
      {Boolean(fields) && <div className={styles['fields']}>{fields}</div>}
      {hasFoot && (
        <div className={styles['foot']} data-ran={Boolean(ran)}>
          {ran}
          {foot}
        </div>
      )}
    </div>
  );
}

interface SectionProps {
  readonly title: string;
  readonly note?: ReactNode;
  readonly action?: ReactNode;
  /** `openPanel` leads here under this name. */
  readonly row?: string | undefined;
  readonly children?: ReactNode;
}

export function Section({ title, note, action, row, children }: SectionProps) {
  const box = useRef<HTMLDivElement>(null);
  const id = useId();
  useAskedRow(row, () => focusIn(box));
  return (
    <div role="group" aria-labelledby={id} className={styles['section']}>
      <div className={styles['heading']}>
        <h3 id={id}>{title}</h3>
        {note !== undefined && <span className={styles['note']}>{note}</span>}
        {action !== undefined && <span className={styles['action']}>{action}</span>}
      </div>
      <div ref={box} className={styles['rows']}>
        {children}
      </div>
    </div>
  );
}

interface LabelledRowProps {
  readonly label: ReactNode;
  /** The label is a name from the code or the data, and appears in a grey box. */
  readonly isName?: boolean;
  /** `openPanel` leads here under this name. */
  readonly row?: string | undefined;
  readonly children: ReactNode;
}

/** A label at the left, and controls that have their own accessible names. */
export function LabelledRow({ label, isName = false, row, children }: LabelledRowProps) {
  const box = useRef<HTMLDivElement>(null);
  useAskedRow(row, () => focusIn(box));
  return (
    <div className={styles['labelled']} data-name={isName}>
      <span>{label}</span>
      <div ref={box}>{children}</div>
    </div>
  );
}

/** Controls side by side. The last one takes the rest of the width. */
export const Line = ({ children }: { readonly children: ReactNode }) => (
  <div className={styles['line']}>{children}</div>
);

interface FoldProps {
  /** `openPanel` unfolds it under this name, and under those of `holds`. */
  readonly row: string;
  /** Rows inside, which take the focus themselves. */
  readonly holds?: readonly string[];
  readonly title: string;
  readonly summary?: ReactNode;
  readonly isOpenAtFirst?: boolean;
  readonly children: ReactNode;
}

export function Fold({ row, holds, title, summary, isOpenAtFirst = false, children }: FoldProps) {
  const [isOpen, setOpen] = useState(isOpenAtFirst);
  const box = useRef<HTMLDivElement>(null);
  useAskedRow(row, () => {
    setOpen(true);
    focusIn(box);
  });
  useAskedRow(holds, () => setOpen(true), 'leave');
  return (
    <div className={styles['fold']} data-testid={`fold-${row}`}>
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={({ currentTarget }) => {
            setOpen(!isOpen);
            const fold = currentTarget.parentElement?.parentElement;
            requestAnimationFrame(() => fold?.scrollIntoView({ block: 'nearest' }));
          }}
        >
          <b>{title}</b> <span>{summary}</span>
          <ChevronRight size={16} aria-hidden />
        </button>
      </h3>
      {isOpen && (
        <div ref={box} className={styles['rows']}>
          {children}
        </div>
      )}
    </div>
  );
}

export function PreviewFoot({ title, note, action, children }: Omit<SectionProps, 'row'>) {
  const id = useId();
  return (
    <div
      role="group"
      aria-labelledby={id}
      className={styles['preview']}
      data-testid="panel-preview"
    >
      <div className={styles['heading']}>
        <h3 id={id}>{title}</h3>
        {note !== undefined && <span className={styles['note']}>{note}</span>}
        {action !== undefined && <span className={styles['action']}>{action}</span>}
      </div>
      {children}
    </div>
  );
}

/** Dark in either theme. It scrolls, so it can take the focus. `<i>` is quiet, and `<hr>` parts it. */
export function PreviewBox({
  label = 'Preview',
  ...rest
}: { readonly label?: string } & Omit<ComponentProps<'div'>, 'className'>) {
  return (
    <div
      {...rest}
      role="group"
      aria-label={label}
      tabIndex={0}
      data-deep
      className={styles['box']}
    />
  );
}

export const Hint = ({ children }: { readonly children: ReactNode }) => (
  <p className={styles['hint']}>{children}</p>
);

interface PanelNoticeProps {
  /** It is amber, and waits for a decision. */
  readonly asks?: boolean;
  readonly actions?: ReactNode;
  readonly children: ReactNode;
  readonly 'data-testid'?: string;
}

export const PanelNotice = ({ asks = false, actions, children, ...rest }: PanelNoticeProps) => (
  <div {...rest} className={styles['notice']} data-asks={asks}>
    <div>{children}</div>
    {actions !== undefined && <div className={styles['actions']}>{actions}</div>}
  </div>
);

type AddButtonProps = Omit<ButtonProps, 'className' | 'children'> & {
  readonly children: string;
  /** In place of the plus. */
  readonly icon?: ReactNode;
};

/** `+ Header` */
export const AddButton = ({ children, icon, ...rest }: AddButtonProps) => (
  <AriaButton
    {...(icon === undefined && { 'aria-label': `Add: ${children}` })}
    {...rest}
    className={styles['add'] ?? ''}
  >
    {icon ?? <Plus size={13} aria-hidden />}
    {children}
  </AriaButton>
);

interface SegmentsProps<T extends string> {
  readonly label: string;
  readonly choices: readonly { readonly id: T; readonly label: string }[];
  readonly value: T | undefined;
  readonly onChange: (value: T) => void;
}

/** One of a few choices, all in view. */
export function Segments<T extends string>({ label, choices, value, onChange }: SegmentsProps<T>) {
  return (
    <ToggleButtonGroup
      aria-label={label}
      selectedKeys={value === undefined ? [] : [value]}
      className={styles['segments'] ?? ''}
    >
      {choices.map(({ id, label: text }) => (
        <ToggleButton key={id} id={id} onPress={() => id !== value && onChange(id)}>
          {text}
        </ToggleButton>
      ))}
    </ToggleButtonGroup>
  );
}

interface CheckProps {
  readonly isOn: boolean;
  readonly isDisabled?: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: ReactNode;
}

export const Check = ({ isOn, isDisabled = false, onChange, children }: CheckProps) => (
  <label className={styles['check']}>
    <input
      type="checkbox"
      checked={isOn}
      disabled={isDisabled}
      onChange={({ target }) => onChange(target.checked)}
    />
    <span>{children}</span>
  </label>
);
