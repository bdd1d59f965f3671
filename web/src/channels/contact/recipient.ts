/** The channels on which staff can write to a person first, and the address on each. Pure. */

import type { ChannelChoice, ContactIdentifier } from "../../api/index.ts";
import type { ConversationModel } from "../../conversation/index.ts";
import { isSms } from "../composer/sms.ts";

export interface Recipient {
  name: string;
  identifiers: readonly ContactIdentifier[];
  /** The channel of the conversation that is shown. */
  channel?: string;
  /** The conversation that the message forwards. */
  forward?: { model: ConversationModel; subject: string; through: string };
}

const knownAddress = ({ channel }: ChannelChoice, { identifiers }: Recipient): string | undefined =>
  identifiers.find(({ kind, scope }) => kind === "channel" && scope === channel)?.value;

/** Whether a message has a subject and Cc. */
export const hasThreads = ({ kind, can_start }: ChannelChoice): boolean => kind === "email" && can_start;

/** Those that accept any address, and those on which the person has written before. */
export const startableChannels = (all: readonly ChannelChoice[] = [], recipient: Recipient): ChannelChoice[] =>
  all.filter((channel) => (recipient.forward ? hasThreads(channel) : channel.can_start || knownAddress(channel, recipient)));

/** The person's address on the channel, or else their email address or phone number, preferably a verified one. */
export function addressOn(channel: ChannelChoice, recipient: Recipient): string {
  const known = recipient.identifiers.filter(({ kind }) => kind === (channel.kind === "email" ? "email" : "phone"));
  return knownAddress(channel, recipient) ?? (known.find(({ verified }) => verified) ?? known[0])?.value ?? "";
}

export const takesPhone = ({ kind }: ChannelChoice): boolean => kind === "whatsapp" || isSms(kind);

/** The conversation's own channel, or else one for the person's phone number, or else one that they have used. */
export const defaultChannel = (channels: readonly ChannelChoice[], recipient: Recipient): ChannelChoice | undefined =>
  channels.find(({ channel }) => channel === recipient.channel) ??
  channels.find((channel) => takesPhone(channel) && addressOn(channel, recipient)) ??
  channels.find((channel) => knownAddress(channel, recipient)) ??
  channels.find(takesPhone) ??
  channels[0];
