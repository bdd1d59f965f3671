/** Starts a conversation on a channel, with an email, a text or a template, and opens it. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { ChannelChoice, OfferedTemplate, ProblemDetails } from "../../api/index.ts";
import { SmsCount } from "../../channels/composer/Hints.tsx";
import { textOnChannel } from "../../channels/composer/markup.ts";
import { isSms } from "../../channels/composer/sms.ts";
import { defaultValue, placeholderCount } from "../../channels/composer/template.ts";
import { addressOn, defaultChannel, hasThreads, takesPhone } from "../../channels/contact/recipient.ts";
import { filledTemplate, type Recipient, startableChannels, TemplateFields, tChannel } from "../../channels/index.ts";
import { channelTitle, choices } from "../../staff/choices.ts";
import { givenName } from "../../staff/customerName.ts";
import { sweepFiles } from "../../staff/draftFiles.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import type { Desk } from "../state/desk.ts";
import { Draft } from "./draft.ts";
import { Editor, startConversation } from "./Editor.tsx";
import { tEmail } from "./i18n.ts";
import { Recipients } from "./Recipients.tsx";
import { readSelection, Selection } from "./Selection.tsx";
import { emailErrorText as explainEmail } from "./send.ts";

function explain(problem: ProblemDetails, isEmail: boolean, draft: Draft): string {
  if (problem.code === "session_open") return tChannel(isEmail ? "new.openSubject" : "new.open");
  if (problem.status === 422 && problem.field === "to" && isEmail) return tChannel("new.badAddress");
  if (problem.status === 422 && problem.field === "forward") return tChannel("new.badSelection");
  return problem.code === "not_allowed" && problem.field === "to" ? tChannel("new.blocked") : explainEmail(problem, draft);
}

/** Each person and each forwarded conversation has a draft of its own, which closing the dialog keeps. */
const scopeOf = ({ forward, identifiers }: Recipient): string =>
  forward ? `session.${forward.model.session}.draft.forward` : `session.new.to.${identifiers[0]?.value ?? ""}`;

export function NewMessage({ desk, recipient }: { desk: Desk; recipient: Recipient }) {
  const { forward } = recipient;
  const channels = startableChannels(choices.value?.channels, recipient);
  const draft = new Draft(desk.store, scopeOf(recipient));
  const { options } = draft;
  const name = options.nick ?? givenName(recipient.name);
  const channel = channels.find((one) => one.channel === options.channel) ?? defaultChannel(channels, recipient);
  const isEmail = !!channel && hasThreads(channel);
  const { busy, error, run } = useAction((problem) => explain(problem, isEmail, draft));
  if (!channel) return null;
  const { subject = forward?.subject ? `Fwd: ${forward.subject}` : "" } = options;
  const to = options.to?.[channel.channel] ?? addressOn(channel, recipient);
  const mailbox = isEmail ? channel.channel : "";
  const close = () => (desk.newMessage.value = null);
  const send = (form: FormData) => {
    // An email has no name field, so anyone but the contact is named by their address.
    const nick = isEmail && to !== addressOn(channel, recipient) ? undefined : name.trim() || undefined;
    const fields = {
      channel: channel.channel,
      to,
      nick,
      ...(form.has("template") && filledTemplate(form)),
      ...(isEmail && { subject, cc: draft.copies({}).cc }),
      ...(forward && { forward: readSelection(form, forward.model.session, draft) }),
    };
    void run(async () => {
      const session = await startConversation(desk, draft, { route: "POST /v1/sessions", channel: mailbox, fields });
      if (desk.newMessage.peek() === recipient) close();
      desk.showAssigned(session);
    });
  };
  return (
    <FormDialog
      title={tChannel(forward ? "email.forward" : "new.title")}
      action={tChannel("new.send")}
      disabled={busy.value}
      error={error.value}
      onSubmit={send}
      onClose={close}
      extra={
        (draft.text.value || draft.files.length > 0) && (
          <Button
            bare
            disabled={busy.value}
            onClick={() => {
              draft.clear();
              void sweepFiles();
              close();
            }}
          >
            {tEmail("discard")}
          </Button>
        )
      }
    >
      <Field
        label={tChannel("new.channel")}
        value={channel.channel}
        choices={channels.map((one) => ({ value: one.channel, label: channelTitle(one.channel) }))}
        onChange={({ currentTarget }) => {
          draft.change({ channel: currentTarget.value });
          error.value = "";
        }}
      />
      <Field
        label={tChannel(takesPhone(channel) ? "new.phone" : isEmail ? "new.to" : "new.address")}
        value={to}
        required
        dir="ltr"
        autocomplete="off"
        onInput={({ currentTarget }) => draft.change({ to: { ...options.to, [channel.channel]: currentTarget.value } })}
      />
      {isEmail ? (
        <>
          <div class="channel-status email-header">
            <Recipients draft={draft} channel={mailbox} to={to} isSending={busy.value} />
          </div>
          <Field
            label={tChannel("new.subject")}
            value={subject}
            required
            autocomplete="off"
            onInput={({ currentTarget }) => draft.change({ subject: currentTarget.value })}
          />
        </>
      ) : (
        <Field
          label={tChannel("new.name")}
          hint={tChannel("new.optional")}
          value={name}
          autocomplete="off"
          onInput={({ currentTarget }) => draft.change({ nick: currentTarget.value })}
        />
      )}
      {forward && <Selection model={forward.model} through={forward.through} draft={draft} />}
      <FirstMessage key={channel.channel} channel={channel} name={name.trim()} text={draft.text.value}>
        <Editor draft={draft} label={tChannel("new.message")} channel={mailbox} customer={to} isBusy={busy.value} />
      </FirstMessage>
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
  text: string;
  /** The editor, which a template replaces. */
  children: ComponentChildren;
}

function FirstMessage({ channel, name, text, children }: FirstMessageProps) {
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
          {children}
          <p class="channel-status">
            {channel.has_window && <span>{tChannel("new.needsWindow")}</span>}
            {isSms(channel.kind) && <SmsCount text={textOnChannel(text, channel.kind)} />}
          </p>
        </>
      )}
    </>
  );
}
