package gotourl.support;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.concurrent.BatchRunner;
import gotourl.link.AddOptions;
import gotourl.link.Edited;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.Removal;
import gotourl.link.ReuseRule;
import gotourl.link.Shortened;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.link.service.RepeatedCreation;
import gotourl.link.service.Shortener;
import gotourl.link.service.UrlGuard;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that requests with external IDs can be repeated. Each storage engine inherits this. */
public abstract class RepeatedRequestContract extends ExternalIdContract {

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()));
  private static final int NEVER = Integer.MAX_VALUE;

  /** The last versions that killed requests have written, as number and version. */
  private final Set<List<Long>> leftBehind = ConcurrentHashMap.newKeySet();

  private record Request(ExternalId id, String code, LinkContent content) {}

  private static final class Killed extends RuntimeException {}

  /** A server's view of the store. It dies at a write, and sees what others left as old. */
  private final class Server extends ForwardingStore {

    private final AtomicInteger writesLeft;
    private final Set<List<Long>> written = ConcurrentHashMap.newKeySet();

    Server(int writes) {
      super(RepeatedRequestContract.this.store);
      writesLeft = new AtomicInteger(writes);
    }

    private <T> CompletionStage<T> write(Supplier<CompletionStage<T>> write) {
      if (writesLeft.get() <= 0) {
        return CompletableFuture.failedFuture(new Killed());
      }
      return write
          .get()
          .thenApply(outcome -> {
            if (outcome instanceof Saved(Link link)) {
              written.add(List.of(link.number(), (long) link.version()));
            }
            if (writesLeft.decrementAndGet() <= 0) {
              leftBehind.addAll(written);
              throw new Killed();
            }
            return outcome;
          });
    }

    @Override
    public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
      return write(() -> super.add(key, content, options));
    }

    @Override
    public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
      return write(() -> super.replace(key, version, content));
    }

    @Override
    public CompletionStage<Removed> purge(LinkKey key, int version) {
      return write(() -> super.purge(key, version));
    }

    @Override
    public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
      return super.findLatest(key).thenApply(found -> found.map(this::aged));
    }

    private Link aged(Link link) {
      return leftBehind.contains(List.of(link.number(), (long) link.version()))
          ? new Link(
                  link.number(),
                  link.version(),
                  link.key(),
                  link.content(),
                  Instant.EPOCH,
                  Instant.EPOCH)
              .withLineage(link.lineage())
          : link;
    }
  }

  @Test
  void repeatedOverlappingAndKilledRequestsLeaveOneLinkForEachIdThatWasNotErased() {
    Random random = new Random(Seed.next("RepeatedRequestContract"));
    int count = rounds(60);
    List<Long> kept = new ArrayList<>();
    try (Passwords passwords = new Passwords(new SecureRandom())) {
      for (int i = 0; i < count; i++) {
        Request request = request(i, random);
        List<Link> named = Collections.synchronizedList(new ArrayList<>());
        List<Runnable> tasks = new ArrayList<>();
        for (int k = 0; k < 4; k++) {
          int writes = random.nextBoolean() ? NEVER : 1 + random.nextInt(3);
          tasks.add(() -> create(request, new Server(writes), passwords).ifPresent(named::add));
        }
        tasks.add(() -> rename(request, "first"));
        Collections.shuffle(tasks, random);
        BatchRunner.forEach(tasks, Runnable::run);
        Link link = create(request, new Server(NEVER), passwords).orElseThrow();
        assertThat(named).as("%s", request).allMatch(each -> each.id() == link.id());

        boolean isErased = random.nextInt(3) == 0;
        Runnable other =
            isErased ? () -> erase(request) : () -> create(request, new Server(NEVER), passwords);
        BatchRunner.forEach(List.of(() -> rename(request, "second"), other), Runnable::run);
        if (!isErased) {
          kept.add(link.id());
        }
        assertThat(await(store.find(request.id)).isEmpty()).as("%s", request).isEqualTo(isErased);
      }
    }
    assertThat(Listings.newest(store))
        .filteredOn(Link::isCurrentCode)
        .extracting(Link::id)
        .containsExactlyInAnyOrderElementsOf(kept);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "code"})
  void aRepeatedRequestFindsALinkThatHasItsCodesBeforeItIsFoundByItsId(String code) {
    LinkContent content = withId("order");
    Request request =
        new Request(
            new ExternalId(store.domain().number(), "order"),
            code,
            content.withMetadata(content.metadata().withAliases(List.of("alias"))));
    LinkStore withoutIds =
        new ForwardingStore(store) {
          @Override
          public CompletionStage<Optional<Link>> find(ExternalId id) {
            return CompletableFuture.completedFuture(Optional.empty());
          }
        };
    try (Passwords passwords = new Passwords(new SecureRandom())) {
      Link first = create(request, store, passwords).orElseThrow();

      assertThat(create(request, withoutIds, passwords)).map(Link::id).hasValue(first.id());
    }
  }

  private Request request(int number, Random random) {
    LinkContent content = withId("order:" + number);
    List<String> aliases =
        IntStream.range(0, random.nextInt(3)).mapToObj(i -> "alias-" + number + "-" + i).toList();
    return new Request(
        new ExternalId(store.domain().number(), "order:" + number),
        random.nextBoolean() ? "" : "code-" + number,
        content.withMetadata(content.metadata().withAliases(aliases)));
  }

  /** Returns the link that the response returns or names, or empty if the request is killed. */
  private Optional<Link> create(Request request, LinkStore server, Passwords passwords) {
    DomainKey domain = store.domain();
    Shortened outcome;
    try (Shortener shortener = new Shortener(server, POLICY, new Shortener.Options(7, false))) {
      UrlGuard guard = new LinkService(server, POLICY).guard(LinkFilter.ALL, false);
      Supplier<CompletionStage<Shortened>> save =
          () ->
              request.code.isEmpty()
                  ? shortener.shortenAccepted(
                      domain, request.content, CodeFormat.DEFAULT, AddOptions.DEFAULT, guard)
                  : shortener.shortenAccepted(
                      domain, request.content, request.code, AddOptions.DEFAULT);
      outcome =
          await(
              shortener.once(
                  new RepeatedCreation(
                      domain, request.code, request.content, "", ReuseRule.IDENTICAL),
                  passwords,
                  () -> guard.create(domain, request.code, "", request.content, save)));
    } catch (Killed _) {
      return Optional.empty();
    }
    return Optional.of(
        switch (outcome) {
          case Saved(Link link) -> link;
          case LinkStore.Existing(Link link) -> link;
          case LinkStore.ExternalIdTaken(Link link) -> link;
          default -> throw new AssertionError(request + " got " + outcome);
        });
  }

  private void rename(Request request, String suffix) {
    LinkService links = new LinkService(new Server(NEVER), POLICY);
    String code = request.id.text().replace(':', '-') + "-" + suffix;
    LinkEdit edit = LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode(code, true)));
    assertThat(
            links.change(
                Edited.class,
                request.id,
                VersionMatch.ANY,
                (key, versions) -> links.changes().edit(key, versions, edit)))
        .isInstanceOfAny(Saved.class, LinkStore.Missing.class);
  }

  private void erase(Request request) {
    LinkService links = new LinkService(store, POLICY);
    assertThat(links.change(Removal.class, request.id, VersionMatch.ANY, links.changes()::purge))
        .isInstanceOf(LinkStore.Deleted.class);
  }
}
