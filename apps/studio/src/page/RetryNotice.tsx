/** Why something could not be loaded, and the way to try again. */
import type { ApiProblem } from '../api/request.ts';
import { askAgain } from '../api/use-answer.ts';
import { Button } from '../design/primitives/Button.tsx';
import { Notice } from '../design/primitives/Notice.tsx';

export function RetryNotice({ problem }: { readonly problem: ApiProblem | undefined }) {
  if (problem === undefined) return null;
  return (
    <Notice
      tone="danger"
      actions={
        <Button size="small" onPress={() => void askAgain()}>
          Retry
        </Button>
      }
    >
      {problem.detail}
    </Notice>
  );
}
