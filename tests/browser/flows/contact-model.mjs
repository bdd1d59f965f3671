// contact-model.mjs: the documented rules of identification, on one thread and in memory. It shares no code with the server.

const key = ({ kind, value }) => `${kind} ${value}`;

export class Model {
  /** By identifier, the contacts that hold it. */
  holders = new Map();

  /** Links a session. Its identifiers are strongest first, and only an identity is verified. */
  identify(session, identifiers) {
    const match = this.match(identifiers);
    const contact = match?.contact ?? { origin: key(identifiers[0]), identifiers: [], sessions: [] };
    const verified = match ? match.verified : identifiers[0].kind === "identity";
    for (const identifier of identifiers) {
      if (this.holders.get(key(identifier))?.includes(contact)) continue;
      contact.identifiers.push({ ...identifier, verified: verified && identifier.kind === "identity" });
      this.holders.set(key(identifier), [...(this.holders.get(key(identifier)) ?? []), contact]);
    }
    contact.sessions.push(session);
    return { contact, verified, isNew: !match };
  }

  /** The holders of the customer number whose address differs, if another holder has the right one. */
  strangers(identifiers) {
    const number = identifiers.find(({ kind }) => kind === "customer");
    const holders = (number && this.holders.get(key(number))) ?? [];
    const agrees = (contact) => {
      const address = identifiers.find((one) => one !== number && contact.identifiers.some(({ kind }) => kind === one.kind));
      return address && contact.identifiers.some((held) => key(held) === key(address));
    };
    return holders.some(agrees) ? holders.filter((contact) => agrees(contact) === false) : [];
  }

  match(identifiers) {
    const strangers = this.strangers(identifiers);
    for (const [rank, identifier] of identifiers.entries()) {
      const isOtherPerson = (contact) =>
        strangers.includes(contact) ||
        identifiers.slice(0, rank).some(({ kind, value }) => {
          const held = contact.identifiers.filter((one) => one.kind === kind);
          return held.length > 0 && held.every((one) => one.value !== value);
        });
      const candidates = (this.holders.get(key(identifier)) ?? []).filter((contact) => !isOtherPerson(contact));
      if (candidates.length === 0) continue;
      const contact = candidates.length === 1 ? candidates[0] : candidates.find(({ origin }) => origin === key(identifier));
      return contact && { contact, verified: contact.identifiers.find((one) => key(one) === key(identifier)).verified };
    }
    return undefined;
  }
}
