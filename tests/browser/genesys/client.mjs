// client.mjs: a small client of the GMS Chat API over REST, for a page and for Node. It polls at the pace of widgets, and asks again, word for
// word, until it is answered. It drops nothing that comes twice: tests would not see it.

/** Milliseconds between two polls: after a message, how it grows, at most. */
const PACE = { first: 500, growth: 1.2, last: 3000 };
const PATIENCE = 3000;

const wait = (millis) => new Promise((done) => setTimeout(done, millis));

export class Client {
  pause = PACE.first;
  /** One request at a time. */
  turn = Promise.resolve();

  /** `url` gives the address for each request. */
  constructor(url, onEvent) {
    this.url = url;
    this.onEvent = onEvent;
  }

  begin(nickname) {
    return this.post("/", { nickname, firstName: "", lastName: "", "userData[source]": "page" });
  }

  send(message) {
    this.pause = PACE.first;
    return this.does("send", { message, messageType: "text" });
  }

  async poll() {
    await wait(this.pause);
    this.pause = Math.min(this.pause * PACE.growth, PACE.last);
    await this.does("refresh");
  }

  does(operation, fields) {
    this.turn = this.turn.then(() => {
      const { chatId, userId, secureKey, alias, nextPosition } = this.chat;
      return this.post(`/${chatId}/${operation}`, { userId, secureKey, alias, transcriptPosition: nextPosition, ...fields });
    });
    return this.turn;
  }

  async post(where, fields) {
    for (;;) {
      const request = { method: "POST", body: new URLSearchParams(fields), headers: { apikey: "any" }, credentials: "include" };
      const answer = await fetch(this.url() + where, { ...request, signal: AbortSignal.timeout(PATIENCE) }).then((one) => one.json()).catch(() => null);
      // A chat that is over needs no second goodbye.
      if (answer?.chatEnded && where.endsWith("/disconnect")) return answer.messages.forEach(this.onEvent);
      if (answer?.statusCode === 2) throw new Error(JSON.stringify(answer.errors));
      if (answer?.statusCode === 0) {
        this.chat = answer;
        return answer.messages.forEach(this.onEvent);
      }
      await wait(PACE.first);
    }
  }
}
