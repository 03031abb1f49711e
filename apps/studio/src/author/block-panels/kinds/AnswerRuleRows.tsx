/** The settings of a request that say which answers fail it. */
import { isUnsafeMethod } from '../../../base/blocks/code/send.ts';
import type { AnswerRules, FormOf } from '../../../base/document/forms.ts';
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { Check, Hint } from '../../panel-parts/parts.tsx';
import type { Edit } from '../../slots/FormSlot.tsx';

interface AnswerRuleRowsProps {
  readonly form: FormOf<'request'>;
  readonly onEdit: Edit<AnswerRules>;
}

export function AnswerRuleRows({ form, onEdit }: AnswerRuleRowsProps) {
  const { method, acceptsRefusals, failsIf, follows302 } = form;
  return (
    <>
      <Check
        isOn={acceptsRefusals !== true}
        onChange={(isOn) => onEdit({ acceptsRefusals: isOn ? undefined : true })}
      >
        A refusal in the body fails it
      </Check>
      <Hint>
        That is <code>ok: false</code>, <code>success: false</code>, or <code>errors</code> without{' '}
        <code>data</code>.
      </Hint>
      <LiveField
        label="It also fails if the answer’s field"
        placeholder="such as status"
        value={failsIf?.field.join('.')}
        onChange={(text = '') => {
          const field = text.split('.').filter(Boolean);
          onEdit(
            { failsIf: field.length === 0 ? undefined : { field, is: failsIf?.is ?? '' } },
            'typed',
          );
        }}
      />
      {failsIf !== undefined && (
        <LiveField
          label="has the value"
          placeholder="any value"
          value={failsIf.is}
          onChange={(is = '') => onEdit({ failsIf: { ...failsIf, is } }, 'typed')}
        />
      )}
      {isUnsafeMethod(method) && (
        <>
          <Check
            isOn={follows302 === true}
            onChange={(isOn) => onEdit({ follows302: isOn || undefined })}
          >
            Follow a 302
          </Check>
          <Hint>
            The {method} then counts as done. Tick it only for a service that redirects after it has
            acted.
          </Hint>
        </>
      )}
    </>
  );
}
