package gotourl.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noConstructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import gotourl.access.Credential;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerShares;
import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Blocking;
import gotourl.concurrent.LinuxThread;
import gotourl.link.LinkFilter;
import gotourl.link.document.Shares;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.LinkChangeService;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of the architecture that the Maven modules cannot enforce. */
@Tag("slow")
@Tag("main")
class LayersTest {

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(
              place -> !place.contains("/test-classes/") && !place.contains("-tests.jar"))
          .importPackages("gotourl");

  @Test
  void linksAndAccessAreIndependent() {
    slices().matching("gotourl.(link|access)..").should().notDependOnEachOther().check(CLASSES);
  }

  @Test
  void classNamesAreUnique() {
    assertThat(CLASSES.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getSimpleName))
        .filteredOn(name -> !name.equals("package-info"))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  @Test
  void packagesFormNoCycle() {
    slices().matching("gotourl.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** The types of these packages are public only so that their siblings can use them. */
  @Test
  void internalPackagesStayInsideTheirParents() {
    for (String name : List.of("record", "table", "search", "write")) {
      stays("gotourl.store.embedded." + name, "gotourl.store.embedded..");
    }
    for (String name : List.of("merge", "summary")) {
      stays("gotourl.store.clicks." + name, "gotourl.store.clicks..");
    }
    for (String name : List.of("column", "query")) {
      stays(
          "gotourl.store.clicks." + name,
          "gotourl.store.clicks..",
          "gotourl.store.cassandra.click");
    }
    for (String name : List.of("table", "list")) {
      stays("gotourl.store.cassandra." + name, "gotourl.store.cassandra..");
    }
    noClasses()
        .that()
        .resideOutsideOfPackage("gotourl.transfer.file..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("gotourl.transfer.file.table")
                .and(not(nameMatching(".*\\.(TextOptions|TableOptions|OwnUrls)(\\$.*)?"))))
        .check(CLASSES);
    stays("gotourl.cli..", "gotourl.cli..");
  }

  @Test
  void eachLibraryStaysInItsPackages() {
    stays("io.netty..", "gotourl.http..");
    stays("com.ibm.icu..", "gotourl.link..");
    stays(
        "tools.jackson..",
        "gotourl.transfer..",
        "gotourl.api..",
        "gotourl.compat..",
        "gotourl.http..",
        "gotourl.cli..",
        "gotourl.accesslog..",
        "gotourl.console..",
        "gotourl.webauthn",
        "gotourl.json..");
    stays("io.modelcontextprotocol..", "gotourl.compat.mcp");
    stays("reactor..", "gotourl.compat.mcp");
    stays("io.prometheus..", "gotourl.metrics..");
    stays("com.maxmind..", "gotourl.visitor..");
    stays("io.nayuki..", "gotourl.qr..");
    stays("org.apache.commons.io..", "gotourl.transfer.file");
    stays("de.siegmar..", "gotourl.transfer..");
    stays("org.snakeyaml..", "gotourl.transfer.redirects");
    stays("org.tomlj..", "gotourl.transfer.redirects");
    stays("org.shredzone..", "gotourl.acme..");
    stays("org.apache.hc..", "gotourl.outbound");
    stays("java.net.http..", "gotourl.acme");
    stays("org.bouncycastle.crypto..", "gotourl.access");
    stays("com.webauthn4j..", "gotourl.webauthn");
    stays("com.nimbusds..", "gotourl.outbound.oidc");
    stays("net.minidev..", "gotourl.outbound.oidc");
    stays("software.amazon..", "gotourl.replica");
    stays("com.exceptionfactory..", "gotourl.replica");
    stays("org.jsoup..", "gotourl.outbound.page");
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "gotourl.journal..", "gotourl.store..", "gotourl.parquet..", "gotourl.memory..")
        .and()
        .doNotBelongToAnyOf(LinuxThread.class)
        .and()
        .haveNameNotMatching(".*\\.(CLibrary(\\$Call)?|UnixDatagram|ListeningSocket|BoringSslKeys)")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.lang.foreign..")
        .check(CLASSES);
  }

  /**
   * Rules wait for the stores. "Blocking code and futures" in design.md explains the exceptions.
   */
  @Test
  void onlyStoresRedirectsAndTheCreationOfALinkChainFutures() {
    String storeInterfaces = "LinkStore|PendingPage|DomainRules";
    String redirects = "CodeResolver";
    String creation =
        "Shortener|CodeAllocator|NumberAllocator|SeparatorRules|UrlGuard|RepeatedCreation|CallerAccess|BulkCreation|ImportWriter";
    noClasses()
        .that()
        .resideInAnyPackage(
            "gotourl.link..", "gotourl.transfer", "gotourl.api..", "gotourl.compat..")
        .and()
        .haveNameNotMatching(
            ".*\\.(%s|%s|%s)(\\$.*)?".formatted(storeInterfaces, redirects, creation))
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.target(owner(assignableTo(CompletionStage.class)))
                .and(
                    JavaAccess.Predicates.target(
                        nameMatching("(then|handle|whenComplete|exceptionally|allOf).*"))))
        .check(CLASSES);
  }

  @Test
  void redirectsAndTheAllocationOfCodesNeverWait() {
    noClasses()
        .that()
        .resideInAnyPackage("gotourl.link.redirect", "gotourl.http.redirect")
        .or()
        .haveNameMatching(
            ".*\\.(CodeResolver|CodeAllocator|NumberAllocator|SeparatorRules)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Blocking.class, BatchRunner.class)
        .orShould()
        .callMethod(CompletableFuture.class, "join")
        .check(CLASSES);
  }

  @Test
  void onlyAtomicFileRenamesFiles() {
    noClasses()
        .that()
        .doNotHaveSimpleName("AtomicFile")
        .should()
        .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
        .check(CLASSES);
  }

  /**
   * API handlers must reach links only through services that are already restricted to the caller's
   * permissions. Only {@code Api} and {@code CallerAccess} may hold the unrestricted services and
   * apply those restrictions.
   */
  @Test
  void handlersReachLinksOnlyThroughTheAccessOfTheirCaller() {

    noFields()
        .that()
        .areDeclaredInClassesThat(handlersExcept())
        .should()
        .haveRawType(LinkService.class)
        .check(CLASSES);
    noConstructors()
        .that()
        .areDeclaredInClassesThat(handlersExcept().and(simpleNameEndingWith("Resource")))
        .should()
        .haveRawParameterTypes(anyElementThat(equivalentTo(LinkService.class)))
        .check(CLASSES);
    // AddPage is exempt, because /add also creates links for anonymous visitors.
    noHandlerCalls(Shortener.class, ".*", "AddPage");
    noHandlerCalls(CallerAccess.Factory.class, ".*");
    noHandlerCalls(LinkService.class, "restrictedTo|withOwnerRules");
    noHandlerCalls(Shares.class, "links");
    noHandlerCalls(CallerShares.class, "shares", "CallerShares");
    // The exempt classes pass the restrictions on, or use them as the key of a cache.
    noHandlerCalls(
        LinkService.class,
        "restrictions",
        "CallerJobs",
        "ListQuery",
        "NewestListing",
        "StatsActions");
    noHandlerCalls(LinkFilter.class, "conditions|owners|countedTag");
    // LinkLabels is exempt, because the LinkClicks that it receives is already restricted.
    noHandlerCalls(LinkClicks.class, "links", "LinkLabels");
    // LinkApi is exempt, because only administrators can call its route that disables a host.
    noHandlerCalls(LinkChangeService.class, "hostDisabling", "LinkApi");
    noClasses()
        .that(handlersExcept("Caller", "CallerLimits", "RouteAuditor"))
        .and()
        .resideOutsideOfPackage("gotourl.api.access")
        .should()
        .callMethod(Credential.class, "limits")
        .orShould()
        .callMethod(Credential.class, "ownership")
        .check(CLASSES);
  }

  private static void noHandlerCalls(Class<?> type, String methods, String... exceptions) {
    noClasses()
        .that(handlersExcept(exceptions))
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.target(owner(equivalentTo(type)))
                .and(JavaAccess.Predicates.target(nameMatching(methods))))
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaClass> handlersExcept(String... names) {
    String exceptions =
        Stream.concat(Stream.of("Api", "CallerAccess"), Stream.of(names)).collect(joining("|"));
    return resideInAnyPackage(
            "gotourl.api..", "gotourl.compat..", "gotourl.http.handler", "gotourl.http.redirect")
        .and(not(nameMatching(".*\\.(" + exceptions + ")(\\$.*)?")));
  }

  private static void stays(String used, String... packages) {
    noClasses()
        .that()
        .resideOutsideOfPackages(packages)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(used)
        .check(CLASSES);
  }
}
