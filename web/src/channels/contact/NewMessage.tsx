/** Starts a conversation on a channel, with a text or a template. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { ChannelChoice, OfferedTemplate, ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { channelTitle, choices } from "../../staff/choices.ts";
import { givenName } from "../../staff/customerName.ts";
import { callStaff } from "../../staff/me.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Field } from "../../ui/index.tsx";
import { SmsCount } from "../composer/Hints.tsx";
import { textOnChannel } from "../composer/markup.ts";
import { isSms } from "../composer/sms.ts";
import { filledTemplate, TemplateFields } from "../composer/Templates.tsx";
import { defaultValue, placeholderCount } from "../composer/template.ts";
import { tChannel } from "../i18n.ts";
import { EmailFields, emailBody } from "./Email.tsx";
import { addressOn, defaultChannel, hasThreads, type Recipient, startableChannels, takesPhone } from "./recipient.ts";

function explain(problem: ProblemDetails, isEmail: boolean): string {
  if (problem.code === "session_open") return tChannel(isEmail ? "new.openSubject" : "new.open");
  if (problem.status === 422 && problem.field === "to" && isEmail) return tChannel("new.badAddress");
  if (problem.status === 422 && problem.field === "cc") return tChannel("email.badCc");
  if (problem.status === 422 && problem.field === "forward") return tChannel("new.badSelection");
  return problem.code === "not_allowed" && problem.field === "to" ? tChannel("new.blocked") : staffErrorText(problem);
}

interface NewMessageProps {
  recipient: Recipient;
  onStarted: (session: string) => void;
  onClose: () => void;
}

export function NewMessageDialog({ recipient, onStarted, onClose }: NewMessageProps) {
  const channels = startableChannels(choices.value?.channels, recipient);
  const chosen = useSignal("");
  const typedAddresses = useSignal<Record<string, string>>({});
  const name = useSignal(givenName(recipient.name));
  const text = useSignal("");
  /** A request whose outcome is unknown keeps its key, so that sending it again cannot start two conversations. */
  const attempt = useRef({ body: "", key: "" });
  const channel = channels.find((one) => one.channel === chosen.value) ?? defaultChannel(channels, recipient);
  const isEmail = !!channel && hasThreads(channel);
  const { busy, error, run } = useAction((problem) => explain(problem, isEmail));
  if (!channel) return null;
  const send = async (fields: FormData) => {
    const message = fields.has("template") ? filledTemplate(fields) : { text: text.value.trim() };
    const email = isEmail && emailBody(fields, recipient);
    const to = String(fields.get("to"));
    // An email has no name field, so anyone but the contact is named by their address.
    const nick = isEmail && to !== addressOn(channel, recipient) ? undefined : name.value.trim() || undefined;
    const body = { channel: channel.channel, to, nick, ...message, ...email };
    if (attempt.current.body !== JSON.stringify(body)) attempt.current = { body: JSON.stringify(body), key: uid() };
    await run(async () => {
      const { session } = await callStaff("POST /v1/sessions", { header: { "Idempotency-Key": attempt.current.key }, body });
      onClose();
      onStarted(session);
    });
  };
  return (
    <FormDialog
      title={tChannel(recipient.forward ? "email.forward" : "new.title")}
      action={tChannel("new.send")}
      disabled={busy.value}
      error={error.value}
      onSubmit={send}
      onClose={onClose}
    >
      <Field
        label={tChannel("new.channel")}
        value={channel.channel}
        choices={channels.map((one) => ({ value: one.channel, label: channelTitle(one.channel) }))}
        onChange={({ currentTarget }) => {
          chosen.value = currentTarget.value;
          error.value = "";
        }}
      />
      <Field
        name="to"
        label={tChannel(takesPhone(channel) ? "new.phone" : isEmail ? "new.to" : "new.address")}
        value={typedAddresses.value[channel.channel] ?? addressOn(channel, recipient)}
        required
        dir="ltr"
        autocomplete="off"
        onInput={({ currentTarget }) =>
          (typedAddresses.value = { ...typedAddresses.value, [channel.channel]: currentTarget.value })
        }
      />
      {isEmail ? (
        <EmailFields recipient={recipient} />
      ) : (
        <Field
          label={tChannel("new.name")}
          hint={tChannel("new.optional")}
          value={name.value}
          autocomplete="off"
          onInput={({ currentTarget }) => (name.value = currentTarget.value)}
        />
      )}
      <FirstMessage
        key={channel.channel}
        channel={channel}
        name={name.value.trim()}
        text={text.value}
        isOptional={!!recipient.forward}
        onText={(typed) => (text.value = typed)}
      />
    </FormDialog>
  );
}

const offered = ({ templates }: ChannelChoice, name: string): OfferedTemplate[] =>
  templates.map(({ defaults, ...template }) => ({
    ...template,
    values: Array.from({ length: placeholderCount(template.text) }, (_, at) => defaultValue(defaults[at] ?? "", name)),
  }));

interface FirstMessageProps {
  channel: ChannelChoice;
  name: string;
  isOptional: boolean;
  text: string;
  onText: (text: string) => void;
}

function FirstMessage({ channel, name, isOptional, text, onText }: FirstMessageProps) {
  const hasTemplates = channel.templates.length > 0;
  const usesTemplate = useSignal(hasTemplates && channel.has_window);
  return (
    <>
      {hasTemplates && (
        <fieldset class="switch first-message">
          <legend class="unseen">{tChannel("new.kind")}</legend>
          {[true, false].map((isTemplate) => (
            <label key={isTemplate}>
              <input
                type="radio"
                name="kind"
                checked={usesTemplate.value === isTemplate}
                onChange={() => (usesTemplate.value = isTemplate)}
              />
              {tChannel(isTemplate ? "template.open" : "new.text")}
            </label>
          ))}
        </fieldset>
      )}
      {usesTemplate.value ? (
        <TemplateFields templates={offered(channel, name)} />
      ) : (
        <>
          <Field
            label={tChannel("new.message")}
            lines={4}
            value={text}
            required={!isOptional}
            onInput={({ currentTarget }) => onText(currentTarget.value)}
          />
          <p class="channel-status">
            {channel.has_window && <span>{tChannel("new.needsWindow")}</span>}
            {isSms(channel.kind) && <SmsCount text={textOnChannel(text, channel.kind)} />}
          </p>
        </>
      )}
    </>
  );
}
