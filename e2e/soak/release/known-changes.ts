/**
 * The lines of the last release's guides and examples that no longer hold, on purpose. Each is replaced
 * before the tests run, so the rest of its page still runs, and any failure is a break. Empty the list when
 * `last-release.ts` names a newer release.
 */
import type { Replacement } from './released-tests.ts';

interface KnownChange extends Replacement {
  /** The words with which CHANGELOG.md tells users of the change. */
  readonly documented: string;
}

const PLATFORMS = 'e2e/contract/other-platforms.long.spec.ts';
const STATE_THE_FORM = 'State its `form`';

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    file: 'docs/guides/python.md',
    was: '{"prices": ref("prices")}',
    now: 'references={"prices": "prices"}',
    documented: 'Name the key in `references`.',
  },
  {
    file: 'docs/start/tutorial.md',
    was: '"consistency": "lww", "attempts": 1',
    now: '"consistency": "serializable", "attempts": 1',
    documented: 'It runs at `serializable`, where it ran at `lww`',
  },
  {
    // The examples that flush, and the one that waits for a flushed address.
    file: 'e2e/contract/manual.spec.ts',
    was: "heading.includes('siblings') ? afterBoth : {};",
    now: "heading.includes('siblings') ? afterBoth : /cloud\\.flush|doubler/.test(code) ? { consistency: 'lww' } : {};",
    documented: 'State a weaker level on the function',
  },
  {
    file: PLATFORMS,
    was: "aws: { export: 'show', form: 'lambda' } },",
    now: `aws: { export: 'show', form: 'lambda' }, vague: { form: 'ports' }, hook: { form: 'lambda-1.0' },
f1: { form: 'lambda' }, f2: { form: 'lambda-1.0' }, f3: { form: 'openwhisk' }, f4: { form: 'google' },
f6: { form: 'azure' }, f8: { form: 'openfaas' }, f9: { form: 'knative' } },`,
    documented: STATE_THE_FORM,
  },
  {
    file: PLATFORMS,
    was: 'expect(deployed.stderr).toMatch(/vague needs a value for its port context.* forms are .*google/u);',
    now: '',
    documented: STATE_THE_FORM,
  },
  {
    file: PLATFORMS,
    was: "expect(stderr).toContain('functions/vague keeps its ports');",
    now: '',
    documented: STATE_THE_FORM,
  },
  {
    file: PLATFORMS,
    was: "authLevel: 'admin'",
    now: "authLevel: 'anonymous'",
    documented: 'an Azure `authLevel` at a public endpoint',
  },
  {
    file: PLATFORMS,
    was: "expect(deployed.stderr).toContain('guarded has the authLevel admin');",
    now: '',
    documented: 'an Azure `authLevel` at a public endpoint',
  },
];
