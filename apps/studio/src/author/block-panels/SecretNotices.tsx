/** The questions of a request's panel about its tokens and secrets. */
import { isDistinct } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { type Chip, chipId, type FormValue } from '../../base/document/form-values.ts';
import { chipsInForm, type FormOf, mapFormChips } from '../../base/document/forms.ts';
import { Button } from '../../base/ui/Button.tsx';
import { coversHost, hostOf } from '../library/request-hosts.ts';
import { PanelNotice } from '../panel-parts/parts.tsx';
import { declineToken, heldToken, tokenStart } from '../pasting/held-tokens.ts';
import { NewSecret, secretNameFor, storeSecret, TOO_SIMPLE } from '../slots/NewSecret.tsx';
import { useSecrets } from '../slots/use-secrets.ts';
import { tokensIn, withoutTokens } from '../pasting/tokens.ts';

type Request = FormOf<'request'>;

interface NoticeProps {
  readonly form: Request;
  /** Gets the form as it is by then, since a secret takes a while to store. */
  readonly onChange: (change: (form: Request) => Request) => void;
}

const withChip = (chip: Chip, value: FormValue) => (form: Request) =>
  mapFormChips(form, (one) => (chipId(one) === chipId(chip) ? value : one));

function useKeeping(form: Request) {
  const backend = useBackend();
  const [stored, host] = [useSecrets(), hostOf(form.url)];
  const [refusal, setRefusal] = useState<string>();
  const used = chipsInForm(form).flatMap((chip) => ('$secret' in chip ? chip.$secret : []));
  const name = secretNameFor(host, [...used, ...(stored ?? []).map((one) => one.name)]);
  const keep = (value: string, then: (chip: Chip) => void) => (
    <Button
      size="small"
      variant={isDistinct(value) ? 'primary' : 'outline'}
      onPress={() =>
        void storeSecret(backend, name, value, host).then((reason) => {
          setRefusal(reason);
          return reason ?? then({ $secret: name });
        })
      }
    >
      Keep as {name}
    </Button>
  );
  const effect = `As a secret it goes only to ${host ?? 'this host'}, and appears in no DAG or run.`;
  return {
    stored,
    host,
    used,
    name,
    keep,
    effect,
    refusal: refusal && <p role="alert">{refusal}</p>,
  };
}

export function SecretNotices({ form, onChange }: NoticeProps) {
  const { stored, host, used, name, keep, effect, refusal } = useKeeping(form);
  const [entering, setEntering] = useState<Chip>();
  const ids = new Set(chipsInForm(form).flatMap((chip) => ('$token' in chip ? chip.$token : [])));
  const enter = (chip: Chip) => (
    <Button size="small" onPress={() => setEntering(chip)}>
      Enter its value…
    </Button>
  );
  function tokenNotice(id: string) {
    const [token, chip] = [heldToken(id), { $token: id }];
    if (token === undefined)
      return (
        <PanelNotice key={id} asks actions={enter(chip)}>
          <b>A token is missing,</b> because drafts do not store tokens.
        </PanelNotice>
      );
    const { place, value } = token;
    const actions = (
      <>
        {keep(value, (secret) => onChange(withChip(chip, secret)))}
        <Button
          size="small"
          onPress={() => {
            declineToken(value);
            onChange(withChip(chip, value));
          }}
        >
          It is no secret
        </Button>
      </>
    );
    return (
      <PanelNotice key={id} asks actions={actions} data-testid="token-offer">
        <b>{place} seems to hold a token.</b> {ids.size > 1 && <code>{tokenStart(value)} </code>}
        {effect}
        {refusal}
      </PanelNotice>
    );
  }
  function secretNotice(secret: string) {
    const known = stored?.find((one) => one.name === secret);
    if (stored !== undefined && known === undefined)
      return (
        <PanelNotice key={secret} asks actions={enter({ $secret: secret })}>
          There is no secret <b>{secret}</b> yet.
        </PanelNotice>
      );
    if (
      known === undefined ||
      known.readable === true ||
      host === undefined ||
      coversHost(known.hosts, host)
    )
      return null;
    return (
      <PanelNotice key={secret} asks>
        <b>{secret}</b> may not be sent to {host}. Add that host to the secret in the settings, or
        create a new secret.
      </PanelNotice>
    );
  }
  return (
    <>
      {Array.from(ids, tokenNotice)}
      {Array.from(new Set(used), secretNotice)}
      {entering !== undefined && (
        <NewSecret
          name={'$secret' in entering ? entering.$secret : name}
          host={host}
          onStored={(secret) => onChange(withChip(entering, { $secret: secret }))}
          onClose={() => setEntering(undefined)}
        />
      )}
    </>
  );
}

/** Offers a secret for each text that may be a password or an id. The form works without an answer. */
export function SecretOffers({ form, onChange }: NoticeProps) {
  const { keep, effect, refusal } = useKeeping(form);
  return tokensIn(form).map(({ place, value }) => (
    <PanelNotice
      key={value}
      data-testid="secret-offer"
      actions={keep(value, (chip) =>
        onChange((now) => withoutTokens(now, new Map([[value, chip]]))),
      )}
    >
      <b>{place}</b> has <code>{tokenStart(value)}</code> Is that a token or a password? {effect}{' '}
      {!isDistinct(value) && TOO_SIMPLE}
      {refusal}
    </PanelNotice>
  ));
}
