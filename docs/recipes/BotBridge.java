import com.google.gson.*;
import com.sun.net.httpserver.*;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.*;
import java.util.concurrent.*;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** java -cp gson.jar:plugin.jar BotBridge.java */
public class BotBridge {
  /** The callbacks that the gateway made to your class. There is one instance per conversation. */
  interface Plugin {
    void joined(Chat chat);
    void message(Chat chat, String text);
  }

  /** The gateway operations that your class used. */
  static class Chat {
    final JsonArray acts = new JsonArray();
    String result;
    void say(String text) { act("say", new JsonPrimitive(text)); }
    void attach(String key, String value) { JsonObject set = new JsonObject(); set.addProperty("system." + key, value); act("set", set); }
    void leave(String result) { this.result = result; }
    private void act(String name, JsonElement value) { JsonObject act = new JsonObject(); act.add(name, value); acts.add(act); }
  }

  /** Replace this with your class. */
  static class Faq implements Plugin {
    public void joined(Chat chat) { chat.say("Hello, I know our opening hours."); }
    public void message(Chat chat, String text) {
      if (text.contains("agent")) { chat.say("I will transfer you to an agent."); chat.leave("agent"); }
      else chat.say("We are open from 8 to 20.");
    }
  }

  static final byte[] KEY = Base64.getDecoder().decode(System.getenv("BOT_SECRET").replaceFirst("^whsec_", ""));
  static final Map<String, Plugin> CHATS = new ConcurrentHashMap<>();
  /** A retried webhook gets the same response. */
  static final Map<String, String> ANSWERS = Collections.synchronizedMap(new LinkedHashMap<>() {
    protected boolean removeEldestEntry(Map.Entry<String, String> eldest) { return size() > 10_000; }
  });

  static boolean isGenuine(Headers headers, byte[] body) throws Exception {
    long at = Long.parseLong(headers.getFirst("webhook-timestamp"));
    if (Math.abs(System.currentTimeMillis() / 1000 - at) > 300) return false;
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
    mac.update((headers.getFirst("webhook-id") + "." + at + ".").getBytes(StandardCharsets.UTF_8));
    byte[] mine = ("v1," + Base64.getEncoder().encodeToString(mac.doFinal(body))).getBytes(StandardCharsets.UTF_8);
    return Arrays.stream(headers.getFirst("webhook-signature").split(" "))
        .anyMatch(one -> MessageDigest.isEqual(mine, one.getBytes(StandardCharsets.UTF_8)));
  }

  static String answer(JsonObject turn) {
    Chat chat = new Chat();
    String session = turn.get("session").getAsString();
    Plugin plugin = CHATS.computeIfAbsent(session, id -> new Faq());
    JsonElement text = turn.getAsJsonObject("event").get("text");
    if (text == null) plugin.joined(chat); else plugin.message(chat, text.getAsString());
    JsonObject answer = new JsonObject();
    answer.add("acts", chat.acts);
    if (chat.result != null) { answer.addProperty("done", chat.result); CHATS.remove(session); }
    return answer.toString();
  }

  public static void main(String[] arguments) throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 8000), 0);
    server.setExecutor(Executors.newFixedThreadPool(16));
    server.createContext("/", exchange -> {
      try (exchange) {
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (!isGenuine(exchange.getRequestHeaders(), body)) { exchange.sendResponseHeaders(401, -1); return; }
        JsonObject turn = JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject();
        String id = exchange.getRequestHeaders().getFirst("webhook-id");
        byte[] answer = ANSWERS.computeIfAbsent(id, any -> answer(turn)).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
      } catch (Exception failed) { failed.printStackTrace(); }
    });
    server.start();
  }
}
