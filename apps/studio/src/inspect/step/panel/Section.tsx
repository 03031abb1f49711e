/** The parts that the panel is made of. */
import type { ReactNode } from 'react';
import stripAnsi from 'strip-ansi';
import { ValueText } from '../../../base/ui/ValueText.tsx';
import styles from './Panel.module.css';

export function Section({
  title,
  children,
}: {
  readonly title: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <section>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

interface TextsProps {
  readonly title: ReactNode;
  readonly texts: readonly (readonly [name: string, text: string | undefined])[];
}

/** Pretty-prints JSON. Other text, such as a truncated value, only loses its ANSI codes. */
function indented(text = ''): string {
  try {
    return JSON.stringify(JSON.parse(text), undefined, 2);
  } catch {
    return stripAnsi(text);
  }
}

/** A section of named texts. Renders nothing if all are `undefined`. */
export function Texts({ title, texts }: TextsProps) {
  const shown = texts.filter(([, text]) => text !== undefined);
  if (shown.length === 0) return null;
  return (
    <Section title={title}>
      {shown.map(([name, text]) => (
        <figure key={name} className={styles['text']}>
          {name !== '' && <figcaption>{name}</figcaption>}
          <pre tabIndex={0}>
            <ValueText json={indented(text)} />
          </pre>
        </figure>
      ))}
    </Section>
  );
}
