package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.ApplyBase;
import gotourl.link.Edited;
import gotourl.link.Edited.TargetRefused;
import gotourl.link.Edited.TooManyConflicts;
import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.PasswordHash;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.Listings;
import gotourl.support.MemoryStore;
import gotourl.support.SampleBases;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkServiceTest {

  private static final LinkKey KEY = Keys.key("docs");
  private static final String A = "https://example.org/a";
  private static final String B = "https://example.org/b";
  private static final Unsaved DISK = new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9));

  private final MemoryStore store = new MemoryStore();
  private final LinkService links = links(store);

  @Test
  void anEditSetsTheTargetAndIncrementsTheVersion() {
    now(store.add(KEY, A));
    Saved changed =
        (Saved) links.changes().edit(KEY, VersionMatch.ANY, to("HTTPS://Example.org/b"));
    assertThat(changed.link().target()).isEqualTo(B);
    assertThat(changed.link().version()).isEqualTo(2);
    assertThat(store.peek(KEY)).isEqualTo(new Peek.Found(changed.link()));
  }

  @Test
  void anEditThatChangesNothingCreatesNoVersion() {
    now(store.add(KEY, A));
    for (LinkEdit change : new LinkEdit[] {LinkEdit.NONE, to(A), to("https://EXAMPLE.org/a")}) {
      Saved changed = (Saved) links.changes().edit(KEY, VersionMatch.ANY, change);
      assertThat(changed.link().version()).isEqualTo(1);
    }
  }

  @Test
  void aDryRunThatRepeatsARenameWritesNothing() {
    LinkKey alias = Keys.key("manual");
    LinkEdit addAlias = LinkEdit.NONE.with(LinkField.ALIASES, List.of("manual"));
    LinkEdit rename = to(B).withCode(Optional.of(new LinkEdit.NewCode("guide", true)));
    now(store.add(KEY, A));
    links.changes().edit(KEY, VersionMatch.ANY, addAlias);
    LinkContent outdated = now(store.find(alias)).orElseThrow().content();
    links.changes().edit(KEY, VersionMatch.ANY, rename);
    // Put back the alias as it was before the rename, as if the server had crashed before updating
    // it. Repeating the rename would now have to repair the alias, which a dry run must not do.
    now(store.replace(alias, LinkStore.ANY_VERSION, outdated));
    List<Link> before = Listings.newest(store);

    UrlGuard dryRun = links.guard(LinkFilter.ALL, true);
    assertThat(links.changes(dryRun).edit(KEY, VersionMatch.ANY, rename)).isInstanceOf(Saved.class);
    assertThat(Listings.newest(store)).isEqualTo(before);
    assertThat(now(store.find(alias)).orElseThrow().successor()).contains(KEY);

    assertThat(links.changes().edit(KEY, VersionMatch.ANY, rename)).isInstanceOf(Saved.class);
    assertThat(now(store.find(alias)).orElseThrow().successor()).contains(Keys.key("guide"));
  }

  @Test
  void anEditChecksTheTarget() {
    now(store.add(KEY, A));
    assertThat(links.changes().edit(KEY, VersionMatch.ANY, to("javascript:alert(1)")))
        .isInstanceOf(TargetRefused.class);
    assertThat(version()).isEqualTo(1);
  }

  @Test
  void editsAndDeletesRequireAMatchingVersion() {
    now(store.add(KEY, A));
    assertThat(links.changes().edit(KEY, VersionMatch.of(Set.of(2, 3)), to(B)))
        .isInstanceOf(Stale.class);
    assertThat(links.changes().remove(KEY, VersionMatch.of(Set.of()))).isInstanceOf(Stale.class);
    assertThat(version()).isEqualTo(1);
    assertThat(links.changes().edit(KEY, VersionMatch.of(Set.of(7, 1)), to(B)))
        .isInstanceOf(Saved.class);
    assertThat(links.changes().remove(KEY, VersionMatch.of(Set.of(2)))).isInstanceOf(Deleted.class);
    assertThat(store.size()).isZero();
  }

  @Test
  void anEmptyEditAlsoRequiresAMatchingVersion() {
    now(store.add(KEY, A));
    assertThat(links.changes().edit(KEY, VersionMatch.of(Set.of(2)), LinkEdit.NONE))
        .isInstanceOf(Stale.class);
  }

  @Test
  void aMissingLinkCannotBeEditedOrDeleted() {
    assertThat(links.changes().edit(KEY, VersionMatch.ANY, to(B))).isEqualTo(new Missing());
    assertThat(links.changes().remove(KEY, VersionMatch.ANY)).isEqualTo(new Missing());
    assertThat(links.find(KEY)).isEmpty();
  }

  @Test
  void storeFailuresAreReturnedToTheCaller() {
    now(store.add(KEY, A));
    store.refuseWith(DISK);
    assertThat(links.changes().edit(KEY, VersionMatch.ANY, to(B))).isEqualTo(DISK);
    assertThat(links.changes().remove(KEY, VersionMatch.ANY)).isEqualTo(DISK);
  }

  @Test
  void anEditIsRetriedAfterAConcurrentChange() {
    now(store.add(KEY, A));
    LinkService raced = links(overtaken(1));
    Saved changed = (Saved) raced.changes().edit(KEY, VersionMatch.ANY, to(B));
    assertThat(changed.link().target()).isEqualTo(B);
    assertThat(changed.link().version()).isEqualTo(3);
  }

  @Test
  void aConditionalChangeFailsAfterAConcurrentChange() {
    now(store.add(KEY, A));
    assertThat(links(overtaken(1)).changes().edit(KEY, VersionMatch.of(Set.of(1)), to(B)))
        .isInstanceOf(Stale.class);
    assertThat(links(overtaken(1)).changes().remove(KEY, VersionMatch.of(Set.of(2))))
        .isInstanceOf(Stale.class);
    assertThat(version()).isEqualTo(3);
  }

  @Test
  void anEditGivesUpAfterTooManyConflicts() {
    now(store.add(KEY, A));
    assertThat(links(overtaken(Integer.MAX_VALUE)).changes().edit(KEY, VersionMatch.ANY, to(B)))
        .isEqualTo(new TooManyConflicts());
    assertThat(version()).isEqualTo(1 + LinkChangeService.MAX_ATTEMPTS);
  }

  @Test
  void aTrashedLinkKeepsItsCodeAndCanBeRestored() {
    now(store.add(KEY, A));
    Saved binned = (Saved) links.changes().moveToTrash(KEY, VersionMatch.of(Set.of(1)), 7);
    assertThat(binned.link().settings().trashed()).isTrue();
    assertThat(binned.link().author()).isEqualTo(7);
    assertThat(now(store.add(KEY, B))).isInstanceOf(LinkStore.Taken.class);
    Saved back = (Saved) links.changes().restoreFromTrash(KEY, VersionMatch.of(Set.of(2)), 8);
    assertThat(back.link().content().hasSameContentAs(LinkContent.to(A))).isTrue();
    assertThat(back.link().version()).isEqualTo(3);
  }

  @Test
  void aTrashedLinkCannotBeEdited() {
    now(store.add(KEY, A));
    links.changes().moveToTrash(KEY, VersionMatch.ANY, 1);
    assertThat(links.changes().edit(KEY, VersionMatch.ANY, to(B)))
        .isInstanceOf(Edited.InTrash.class);
    assertThat(links.changes().edit(KEY, VersionMatch.of(Set.of(1)), to(B)))
        .isInstanceOf(Stale.class);
    assertThat(links.changes().edit(KEY, VersionMatch.ANY, LinkEdit.NONE))
        .isInstanceOf(Saved.class);
    assertThat(version()).isEqualTo(2);
  }

  @Test
  void trashingTwiceOrRestoringAnUntrashedLinkCreatesNoVersion() {
    now(store.add(KEY, A));
    links.changes().restoreFromTrash(KEY, VersionMatch.ANY, 1);
    assertThat(version()).isEqualTo(1);
    links.changes().moveToTrash(KEY, VersionMatch.ANY, 1);
    links.changes().moveToTrash(KEY, VersionMatch.ANY, 2);
    assertThat(version()).isEqualTo(2);
    assertThat(links.changes().moveToTrash(KEY, VersionMatch.of(Set.of(1)), 2))
        .isInstanceOf(Stale.class);
  }

  @Test
  void restoringAVersionNeverLeavesTheLinkInTheTrash() {
    now(store.add(KEY, A));
    links.changes().moveToTrash(KEY, VersionMatch.ANY, 1);
    Saved first = (Saved) links.changes().restore(KEY, VersionMatch.ANY, 1, 1);
    assertThat(first.link().settings().trashed()).isFalse();
    links.changes().edit(KEY, VersionMatch.ANY, to(B));
    Saved binned = (Saved) links.changes().restore(KEY, VersionMatch.ANY, 2, 1);
    assertThat(binned.link().content().hasSameContentAs(LinkContent.to(A))).isTrue();
  }

  /** Each letter is the password of a version, and a hyphen is a version without one. */
  @ParameterizedTest
  @CsvSource({"-a, a", "ab, b", "a-b, b", "a-, a", "ab-, b", "ab--, b", "-a-, -"})
  void restoringTheFirstVersionNeitherRemovesAPasswordNorRevivesAReplacedOne(
      String versions, char expected) {
    Map<Character, PasswordHash> hashes =
        Map.of(
            'a', PasswordHash.of("a", new SecureRandom(), 1),
            'b', PasswordHash.of("b", new SecureRandom(), 1));
    for (int i = 0; i < versions.length(); i++) {
      LinkContent content =
          LinkContent.to(A + i)
              .withSettings(
                  LinkSettings.NONE.withPassword(
                      Optional.ofNullable(hashes.get(versions.charAt(i)))));
      var _ = i == 0 ? now(store.add(KEY, content)) : now(store.replace(KEY, i, content));
    }

    Saved restored = (Saved) links.changes().restore(KEY, VersionMatch.ANY, 1, 1);

    assertThat(restored.link().target()).isEqualTo(A + 0);
    assertThat(restored.link().settings().password())
        .isEqualTo(Optional.ofNullable(hashes.get(expected)));
  }

  @Test
  void editsRestoresAndRenamesKeepTheCurrentApplyBase() {
    ApplyBase base = SampleBases.listed(2);
    now(store.add(KEY, SampleBases.applied(LinkContent.to(A), SampleBases.listed(1))));
    links.changes().edit(KEY, VersionMatch.ANY, to(B).withBase(base));

    links.changes().edit(KEY, VersionMatch.ANY, LinkEdit.NONE.with(LinkField.NOTE, "Note"));
    links.changes().restore(KEY, VersionMatch.ANY, 1, 1);
    LinkEdit rename = LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode("guide", true)));
    Link link = ((Saved) links.changes().edit(KEY, VersionMatch.ANY, rename)).link();

    assertThat(link.target()).isEqualTo(A);
    assertThat(link.metadata().applyBase()).isEqualTo(base);

    links.changes().edit(KEY, VersionMatch.ANY, LinkEdit.NONE.withBase(base));
    assertThat(now(store.find(KEY)).orElseThrow().metadata().applyBase()).isEqualTo(ApplyBase.NONE);
  }

  @Test
  void savingOnlyAnApplyBaseIsNoEdit() {
    now(store.add(KEY, SampleBases.applied(LinkContent.to(A).withAuthor(7), ApplyBase.NONE)));
    LinkEdit first = LinkEdit.NONE.withBase(SampleBases.listed(1));
    links.changes(links.guard(LinkFilter.ALL, true)).edit(KEY, VersionMatch.ANY, first);
    assertThat(version()).isEqualTo(1);

    Link link = ((Saved) links.changes().edit(KEY, VersionMatch.ANY, first)).link();
    links.changes().edit(KEY, VersionMatch.ANY, first);
    assertThat(version()).isEqualTo(2);
    now(
        store.replace(
            KEY, 2, link.content().withMetadata(link.metadata().withTitleFrom(A, "A", 3))));
    LinkEdit second = LinkEdit.NONE.withBase(SampleBases.listed(2));
    link = ((Saved) links.changes().edit(KEY, VersionMatch.ANY, second)).link();

    assertThat(link.metadata().applyBase()).isEqualTo(SampleBases.listed(2));
    assertThat(link.author()).isEqualTo(7);
    assertThat(link.version()).isEqualTo(4);
    assertThat(link.editedVersion()).isEqualTo(1);

    link = ((Saved) links.changes().edit(KEY, VersionMatch.ANY, to(B))).link();
    assertThat(link.editedVersion()).isEqualTo(5);
  }

  @Test
  void restoringAVersionKeepsTheCurrentImportBaseline() {
    ImportBaseline baseline = ImportBaseline.read(ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 7}));
    now(store.add(KEY, A));
    now(
        store.replace(
            KEY, 1, LinkContent.to(B).withMetadata(LinkMetadata.EMPTY.withBaseline(baseline))));

    Saved restored = (Saved) links.changes().restore(KEY, VersionMatch.ANY, 1, 1);

    assertThat(restored.link().target()).isEqualTo(A);
    assertThat(restored.link().metadata().baseline()).isEqualTo(baseline);
  }

  @Test
  void aPurgeRequiresAMatchingVersion() {
    now(store.add(KEY, A));
    links.changes().moveToTrash(KEY, VersionMatch.ANY, 1);
    assertThat(links.changes().purge(KEY, VersionMatch.of(Set.of(1)))).isInstanceOf(Stale.class);
    assertThat(links.changes().purge(KEY, VersionMatch.of(Set.of(2)))).isInstanceOf(Deleted.class);
    assertThat(links.changes().purge(KEY, VersionMatch.ANY)).isEqualTo(new Missing());
  }

  /**
   * Returns a store that simulates a concurrent edit of the link just before each replace or
   * remove, for the first {@code times} such calls.
   */
  private LinkStore overtaken(int times) {
    int[] left = {times};
    return before(
        method -> (method.equals("replace") || method.equals("remove")) && left[0]-- > 0,
        () -> now(store.replace(KEY, LinkStore.ANY_VERSION, A + "?" + left[0])));
  }

  private LinkStore before(Predicate<String> which, Runnable what) {
    return (LinkStore)
        Proxy.newProxyInstance(
            LinkServiceTest.class.getClassLoader(),
            new Class<?>[] {LinkStore.class},
            (_, method, arguments) -> {
              if (which.test(method.getName())) {
                what.run();
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            });
  }

  private int version() {
    return ((Peek.Found) store.peek(KEY)).link().version();
  }

  private static LinkEdit to(String target) {
    return LinkEdit.NONE.with(LinkField.LONG_URL, target);
  }

  private static LinkService links(LinkStore store) {
    return new LinkService(
        store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));
  }

  private static <T> T now(CompletionStage<T> stage) {
    assertThat(stage.toCompletableFuture()).isDone();
    return stage.toCompletableFuture().join();
  }

  @Test
  void restoringAVersionKeepsALinkArchived() {
    LinkContent archived = LinkContent.to(B).withMetadata(LinkMetadata.EMPTY.withArchived(true));
    assertThat(LinkEdit.restoring(archived, LinkContent.to(B), LinkContent.NO_AUTHOR).of(archived))
        .isEqualTo(archived);
  }
}
