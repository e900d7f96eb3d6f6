package gotourl.aging;

import static gotourl.json.JsonTree.count;
import static gotourl.json.JsonTree.objects;
import static gotourl.json.JsonTree.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import gotourl.support.LoopbackSite;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The loopback site that receives the webhooks, and that every link points to. */
final class Receiver implements AutoCloseable {
  private final LoopbackSite site = new LoopbackSite();
  private final Set<String> ids = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> events = new ConcurrentHashMap<>();
  private volatile boolean isDown;

  Receiver() {
    site.on("/page", LoopbackSite.html("<p>This page has no title, which would change its link."));
    site.on("/failing", LoopbackSite.status(500));
    site.on("/events", this::receive);
  }

  String url(String path) {
    return site.url("127.0.0.1", path);
  }

  void setDown(boolean down) {
    isDown = down;
  }

  /** Returns the number of distinct events of each type. Each click counts as one. */
  Map<String, Long> events() {
    return new TreeMap<>(events);
  }

  private void receive(HttpExchange exchange) throws IOException {
    var _ = site.takeTargets(); // The site would otherwise keep all requests.
    var event = Client.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    boolean accepts = !isDown;
    if (accepts && ids.add(text(event, "id"))) {
      long count =
          event.get("data") instanceof Map<?, ?> data
                  && data.get("clicks") instanceof List<?> clicks
              ? objects(clicks).stream().mapToLong(click -> count(click, "count")).sum()
              : 1;
      events.merge(text(event, "type"), count, Long::sum);
    }
    exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
  }

  @Override
  public void close() {
    site.close();
  }
}
