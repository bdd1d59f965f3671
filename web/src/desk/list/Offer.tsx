/**
 * An offer, with its customer, question, wait and remaining time. The first one rings, and the others take
 * one line each.
 */

import type { OfferDetails } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { isolate } from "../../i18n/index.ts";
import { agentName, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { now, secondsSince, waitTime } from "../../staff/index.ts";
import { Button, CloseIcon, WebIcon } from "../../ui/index.tsx";
import { keyOf } from "../commands/keys.ts";
import { tDesk } from "../i18n.ts";
import type { ReceivedOffer } from "../state/offers.ts";
import { matchReasonText } from "./whyMe.ts";

interface OfferProps {
  offer: ReceivedOffer;
  rings: boolean;
  onAccept: () => void;
  onDecline: () => void;
}

/** Who invites the agent; for the offer of a customer, the text of `key`. */
export function offerTitle({ mode, from, nick, session }: OfferDetails, key: "title.offer" | "notify.offer"): string {
  if (mode) return tDesk(`offer.${mode}`, { name: from ? isolate(agentName(from)) : tDesk("offer.colleague") });
  const name = customerName(nick, session);
  return tDesk(key, { name: key === "title.offer" ? name : isolate(name) });
}

export function Offer({ offer, rings, onAccept, onDecline }: OfferProps) {
  const { nick, service, queue, since, afterwards, agents = [], deadline, receivedAt: heard, mode, reasons, channel } = offer;
  const first = offer.note || offer.summary || offer.first;
  const end = Date.parse(deadline);
  const secondsLeft = Math.max(0, Math.ceil((end - now.value) / 1000));
  const name = customerName(nick, offer.session);
  const where = [service && serviceTitle(service), queueTitle(queue)].filter((part, at, all) => part && all.indexOf(part) === at);
  const others = agents.map(agentName).join(", ");
  const seconds = (
    <span class="left">
      {secondsLeft}
      <span class="unseen"> {tDesk("offer.left")}</span>
    </span>
  );
  const countdownBar = <div class="tide" style={{ "--t": (end - now.value) / Math.max(1, end - heard) }} />;
  if (!rings) {
    return (
      <li class="offer brief" data-reservation={offer.reservation}>
        <b class="cut grow" dir="auto" title={[where.join(", "), first].filter(Boolean).join("\n")}>
          {mode ? `${tDesk(`invite.${mode}`)}: ${name}` : name}
        </b>
        <ChannelBadge channel={channel} bare />
        {seconds}
        <Button small aria-label={tDesk("offer.acceptWhom", { name })} onClick={onAccept}>
          {tDesk("offer.accept")}
        </Button>
        <Button bare small iconLabel={tDesk("offer.declineWhom", { name })} icon={CloseIcon} onClick={onDecline} />
        {countdownBar}
      </li>
    );
  }
  return (
    <li class={`offer rings ${mode || reasons || offer.from ? "explained" : ""}`} data-reservation={offer.reservation}>
      <div class="row">
        <div class="grow">
          <b dir="auto">{name}</b>
          <p class="row small-text soft">
            {channel ? <ChannelBadge channel={channel} /> : <WebIcon size="small" />}
            <span class="cut">{where.join(", ")}</span>
          </p>
        </div>
        {seconds}
      </div>
      {mode && <b>{offerTitle(offer, "title.offer")}</b>}
      {!mode && offer.from && <b>{tDesk("offer.transferred", { name: isolate(agentName(offer.from)) })}</b>}
      {first && (
        <p class="first" dir="auto" title={first}>
          {first}
        </p>
      )}
      {afterwards && <p class="small-text">{tDesk("offer.afterwards")}</p>}
      {!afterwards && !mode && (since || others) && (
        <p class="small-text soft">
          {since && tDesk("offer.waits", { time: waitTime(secondsSince(since)) })}{" "}
          {others && tDesk("offer.before", { names: isolate(others) })}
        </p>
      )}
      {reasons && !mode && (
        <p class="small-text soft why-me">
          <b>{tDesk("why.title")}</b> {matchReasonText(reasons)}
        </p>
      )}
      <div class="row">
        <Button primary class="grow" onClick={onAccept}>
          {tDesk("offer.accept")} <kbd>{keyOf("accept")}</kbd>
        </Button>
        <Button onClick={onDecline}>{tDesk("offer.decline")}</Button>
      </div>
      {countdownBar}
    </li>
  );
}
