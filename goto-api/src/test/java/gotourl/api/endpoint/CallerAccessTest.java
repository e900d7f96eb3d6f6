package gotourl.api.endpoint;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.access.AccessServices;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.Ownership;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.Shortened;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.Allowance;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import gotourl.support.Keys;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.TestUsers;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a caller's limits without the checks that handlers make first. */
class CallerAccessTest {
  private static final String TARGET = "https://example.org/";
  private static final CredentialLimits SHOP = CredentialLimits.ofDomains(Set.of("shop.example"));
  private static final CredentialLimits TAGGED = new CredentialLimits(Set.of(), Set.of("t"), 5);

  private final MemoryStore store = new MemoryStore();
  private final UrlPolicy policy =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()));
  private final CallerAccess.Factory callers =
      new CallerAccess.Factory(
          new LinkService(store, policy),
          new Shortener(store, policy, new Shortener.Options(7, false)),
          new AccessServices(new MemoryCredentials(), InstantSource.system(), new SecureRandom())
              .owners(),
          new MemoryClicks());

  CallerAccessTest() {
    var _ = await(store.domains().create("shop.example", false, Fallbacks.NONE));
  }

  @Test
  void aKeyCannotCreateALinkOutsideItsLimits() {
    for (CallerAccess caller :
        List.of(
            key(Scope.WRITE, CredentialLimits.NONE),
            key(Scope.CREATE, SHOP),
            key(Scope.CREATE, TAGGED))) {
      assertThatIllegalArgumentException().isThrownBy(() -> await(caller.create(TARGET, "code")));
      assertThatIllegalArgumentException().isThrownBy(() -> create(caller, Owner.NONE));
    }
    assertThat(store.size()).isZero();
  }

  @Test
  void aMemberCreatesLinksOnlyForTheirOwnGroups() {
    Owner sales = Owner.ofGroup("sales");
    var ownership = new Ownership(Owner.NONE, Set.of(sales), Ownership.Limit.CHANGES);
    CallerAccess member =
        callers.of(
            new Credential(1, "Ada", Role.MEMBER.scopes(), CredentialLimits.NONE, ownership, true));

    assertThatIllegalArgumentException().isThrownBy(() -> create(member, Owner.ofGroup("legal")));
    assertThat(create(member, sales)).isInstanceOf(LinkStore.Saved.class);
  }

  @Test
  void aLimitedKeyGetsTheSmallestAllowance() {
    assertThat(key(Scope.ADMIN, CredentialLimits.NONE).allowance()).isEqualTo(Allowance.ADMIN);
    assertThat(key(Scope.WRITE, CredentialLimits.NONE).allowance()).isEqualTo(Allowance.EDITOR);
    assertThat(key(Scope.WRITE, TAGGED).allowance()).isEqualTo(Allowance.RESTRICTED);
  }

  @Test
  void onlyAnUnlimitedWriterMayChangeTags() {
    assertThat(key(Scope.WRITE, CredentialLimits.NONE).tags().mayChange()).isTrue();
    assertThat(key(Scope.READ, CredentialLimits.NONE).tags().mayChange()).isFalse();
    assertThat(key(Scope.WRITE, SHOP).tags().mayChange()).isFalse();
  }

  @Test
  void aKeyKeepsItsDomainAndQuota() {
    CallerAccess shop = key(Scope.READ, SHOP);

    assertThat(shop.onlyDomain().map(NamedDomain::name)).contains("shop.example");
    assertThat(shop.limits().allowsDomain(DomainKey.DEFAULT_NAME)).isFalse();
    assertThat(key(Scope.CREATE, TAGGED).creationsPerHour()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, true", "1, 2, false", "1, 0, false", "0, 0, false"})
  void aCallerWhoCannotReadTakesOverOnlyUrlsOfLinksThatTheySaved(
      int number, int author, boolean isAllowed) {
    var credential = new Credential(number, "key", Set.of(Scope.CREATE), CredentialLimits.NONE);

    assertThat(tryTakeOver(callers.of(credential), author, Owner.NONE)).isEqualTo(isAllowed);
  }

  @Test
  void aKeyTakesOverNoUrlOfALinkThatHasLeftItsLimits() {
    assertThat(tryTakeOver(key(Scope.CREATE, TAGGED), 1, Owner.NONE)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"sales, true", "legal, false"})
  void aPersonalKeyGainsNothingWhenItsUserEditsTheLinkOfAnotherOwner(
      String group, boolean isAllowed) {
    Owner ada = TestUsers.user(1, "ada@example.org").id();
    var ownership = new Ownership(ada, Set.of(ada, Owner.ofGroup("sales")), Ownership.Limit.NONE);
    var key =
        new Credential(1, "Ada", Set.of(Scope.CREATE), CredentialLimits.NONE, ownership, false);

    assertThat(tryTakeOver(callers.of(key), 1, Owner.ofGroup(group))).isEqualTo(isAllowed);
  }

  /** Saves a link, and returns whether the caller's guard allows another spelling of its code. */
  private boolean tryTakeOver(CallerAccess caller, int author, Owner owner) {
    LinkContent content = LinkContent.to(TARGET).withMetadata(LinkMetadata.EMPTY.withOwner(owner));
    assertThat(await(store.add(Keys.key("order-4a"), content.withAuthor(author))))
        .isInstanceOf(LinkStore.Saved.class);
    var saving =
        caller
            .guard(false)
            .create(TARGET, "order-4A", () -> callers.shortener().shorten(content, "order-4A"));
    return await(saving) instanceof LinkStore.Saved;
  }

  private CallerAccess key(Scope scope, CredentialLimits limits) {
    return callers.of(new Credential(1, "key", Set.of(scope), limits));
  }

  private Shortened create(CallerAccess caller, Owner owner) {
    LinkContent content = LinkContent.to(TARGET).withMetadata(LinkMetadata.EMPTY.withOwner(owner));
    return await(
        caller.create(store.domain(), content, "code", CodeFormat.DEFAULT, AddOptions.DEFAULT));
  }
}
