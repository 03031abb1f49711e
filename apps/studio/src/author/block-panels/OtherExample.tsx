/** Says that the example does not come to a block, and offers what would bring one there. */
import { START } from '../../base/blocks/drawing.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import { deciderOf } from '../example/passed-by.ts';
import { Hint } from '../panel-parts/parts.tsx';

export function OtherExample({ card }: { readonly card: string }) {
  const decider = deciderOf(useSketch(), usePreview(), card);
  return (
    <Hint>
      This example does not reach this node.{' '}
      {decider !== undefined && (
        <Button
          variant="link"
          size="small"
          onPress={() => openPanel(decider, decider === START ? 'new-example' : undefined)}
        >
          {decider === START ? 'Add one that does' : `Give ${decider} another answer`}
        </Button>
      )}
    </Hint>
  );
}
