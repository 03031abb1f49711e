/** The request at which a run has stopped, beside the earlier one that it does not fit. */
import type { RequestMismatch } from '@stormglass/contract';
import styles from './Mismatch.module.css';

type Request = RequestMismatch['stopped'];

const CAUSES: Readonly<Record<string, string>> = {
  'reused-key':
    'They have the same key, so the service would treat the second as a repeat of the first.',
  moved: 'They have the same content, so the service might act on both.',
  replaced:
    'The run restarted, and made the second in place of the first, which the service has answered.',
  unknown:
    'The requests of the failed run were not kept, so this request cannot be compared with them.',
};

const PARTS: readonly (readonly [string, (request: Request) => string | undefined])[] = [
  ['Call', ({ node }) => node],
  ['Request', ({ method, url }) => `${method} ${url}`],
  ['Key', ({ idempotencyKey }) => idempotencyKey || undefined],
  ['Body', ({ body }) => body],
];

/** The text, with the part marked in which it differs from the other. */
function Difference({
  text,
  other = text,
}: {
  readonly text: string;
  readonly other?: string | undefined;
}) {
  // Whole words, since half a name or half a number would mislead.
  const [own = [], others = []] = [text, other].map((one) => one.split(/([^\p{L}\p{N}]+)/u));
  const from = own.findIndex((word, at) => word !== others[at]);
  if (from === -1) return text;
  const to =
    own.findLastIndex((word, at) => at === from || word !== others.at(at - own.length)) + 1;
  return (
    <>
      {own.slice(0, from).join('')}
      <mark>{own.slice(from, to).join('')}</mark>
      {own.slice(to).join('')}
    </>
  );
}

function Side(props: {
  readonly title: string;
  readonly request: Request;
  readonly other: Request | undefined;
}) {
  const { title, request, other } = props;
  return (
    <section aria-label={title} className={styles['side']}>
      <h4>{title}</h4>
      <dl>
        {PARTS.map(([name, partOf]) => {
          const text = partOf(request);
          return (
            text !== undefined && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>
                  <code>
                    <Difference text={text} other={other && partOf(other)} />
                  </code>
                </dd>
              </div>
            )
          );
        })}
      </dl>
    </section>
  );
}

export function Mismatch({ mismatch }: { readonly mismatch: RequestMismatch }) {
  const { kind, earlier, stopped } = mismatch;
  const answer = earlier?.status === undefined ? 'no answer' : `answered ${earlier.status}`;
  return (
    <div className={styles['mismatch']}>
      <div className={styles['sides']}>
        {earlier && <Side title={`Sent before, ${answer}`} request={earlier} other={stopped} />}
        <Side title="Not sent this time" request={stopped} other={earlier} />
      </div>
      <p>{CAUSES[kind]}</p>
    </div>
  );
}
