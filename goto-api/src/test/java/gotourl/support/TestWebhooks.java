package gotourl.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.journal.FileDisk;
import gotourl.link.LinkStore;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.RequestUrl;
import gotourl.store.webhook.WebhookFiles;
import gotourl.webhook.WebhookSender;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The webhooks of a test server. Their requests are recorded instead of being sent. */
public final class TestWebhooks implements WebhookSender {

  public record Request(String url, Map<String, String> headers, String body) {}

  /** The directory of the event log. It is created when the first webhook is added. */
  public final Path directory = Path.of("target", "test-webhooks", UUID.randomUUID().toString());

  public final List<Request> requests = new CopyOnWriteArrayList<>();

  public volatile Result result = new Responded(200, "ok", Duration.ZERO);

  /** Takes the clicks for {@code link.clicked} events, once there is a webhook. */
  public volatile Consumer<List<Click>> clickObserver = _ -> {};

  /** If true, every method of the webhook store that declares {@code IOException} throws one. */
  public volatile boolean isStoreBroken;

  /**
   * Creates the webhook service. It records events, but does not deliver them until it is started.
   */
  public Webhooks of(LinkStore links, BaseUrl base) {
    return new Webhooks(
        links,
        base,
        () -> new Webhooks.Resources(store(), this, InstantSource.system()),
        InstantSource.system());
  }

  private WebhookStore store() {
    WebhookStore files =
        new WebhookFiles(
            () -> FileDisk.open(Files.createDirectories(directory)), InstantSource.system());
    return (WebhookStore)
        Proxy.newProxyInstance(
            WebhookStore.class.getClassLoader(),
            new Class<?>[] {WebhookStore.class},
            (_, method, arguments) -> {
              if (isStoreBroken
                  && List.of(method.getExceptionTypes()).contains(IOException.class)) {
                throw new IOException("Input/output error");
              }
              try {
                return method.invoke(files, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Override
  public Result post(RequestUrl url, Map<String, String> headers, byte[] body) {
    requests.add(new Request(url.text(), headers, new String(body, UTF_8)));
    return result;
  }

  @Override
  public void close() {}
}
