package gotourl.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enforces the architecture: which packages and libraries each package may use. */
@Tag("slow")
class LayersTest {

  /** The limit per package, including package-info. */
  private static final int MAX_FILES = 55;

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("gotourl");

  @Test
  void packagesDependOnlyOnLowerLayers() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .withOptionalLayers(true)
        .layer("7 cli")
        .definedBy("gotourl.cli..")
        .layer("6 server")
        .definedBy("gotourl.server..")
        .layer("5 config")
        .definedBy("gotourl.config..")
        .layer("4 http")
        .definedBy("gotourl.http..")
        .layer("3 transfer and outbound")
        .definedBy("gotourl.transfer..", "gotourl.outbound..")
        .layer("2 engines")
        .definedBy("gotourl.store..")
        .layer("1 domain and journal")
        .definedBy(
            "gotourl.journal..",
            "gotourl.link..",
            "gotourl.access..",
            "gotourl.audit..",
            "gotourl.webhook..")
        .layer("0 utilities")
        .definedBy(
            "gotourl.metrics..",
            "gotourl.visitor..",
            "gotourl.accesslog..",
            "gotourl.click..",
            "gotourl.parquet..",
            "gotourl.qr..",
            "gotourl.json..",
            "gotourl.memory..",
            "gotourl.io..",
            "gotourl.text..",
            "gotourl.owner..",
            "gotourl.crypto..",
            "gotourl.console..",
            "gotourl.acme..",
            "gotourl.webauthn..",
            "gotourl.concurrent..")
        .whereLayer("7 cli")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("6 server")
        .mayOnlyBeAccessedByLayers("7 cli")
        .whereLayer("5 config")
        .mayOnlyBeAccessedByLayers("6 server", "7 cli")
        .whereLayer("4 http")
        .mayOnlyBeAccessedByLayers("5 config", "6 server", "7 cli")
        .whereLayer("3 transfer and outbound")
        .mayOnlyBeAccessedByLayers("4 http", "5 config", "6 server", "7 cli")
        .whereLayer("2 engines")
        .mayOnlyBeAccessedByLayers("5 config", "6 server", "7 cli")
        .whereLayer("0 utilities")
        .mayNotAccessAnyLayer()
        .check(CLASSES);
  }

  @Test
  void siblingPackagesAreIndependent() {
    slices()
        .matching("gotourl.(journal|link|access)..")
        .should()
        .notDependOnEachOther()
        .check(CLASSES);
    slices()
        .matching("gotourl.(metrics|visitor|accesslog|click|parquet|qr|acme|concurrent)..")
        .should()
        .notDependOnEachOther()
        .allowEmptyShould(true)
        .check(CLASSES);
  }

  /** The types in subpackages that other components may use. */
  private static final Map<String, Set<String>> PUBLIC_TYPES =
      Map.ofEntries(
          entry("http.api", Set.of("Api", "BackupResource", "Features", "ServerReport")),
          entry(
              "http.handler",
              Set.of(
                  "AcmeChallengeHandler",
                  "AddMode",
                  "ApiOptions",
                  "Health",
                  "Rate",
                  "RedirectServices",
                  "UnknownCodeHandler")),
          entry("http.proxy", Set.of("TrustedProxies")),
          entry("http.tls", Set.of("Certificate", "CertificateValidity", "IssuedCertificates")),
          entry(
              "link.click",
              Set.of(
                  "ClusterRanking",
                  "ExpiringCache",
                  "LinkClicks",
                  "LinkGroups",
                  "LinkRanking",
                  "LinkSelection",
                  "RankCursor",
                  "TagClicks",
                  "UrlText")),
          entry(
              "link.code",
              Set.of(
                  "CodeAlphabet",
                  "CodeBatch",
                  "CodeFormat",
                  "DomainKey",
                  "GeneratedCodes",
                  "Key",
                  "KeyGenerator",
                  "SequenceFork",
                  "SipHash")),
          entry(
              "link.document",
              Set.of("Documents", "Share", "Shares", "StoredSignatures", "UtmTemplate")),
          entry(
              "link.domain",
              Set.of(
                  "AppLinkFile",
                  "DomainList",
                  "DomainName",
                  "DomainOptions",
                  "Fallbacks",
                  "NamedDomain")),
          entry("link.privacy", Set.of("DomainWithholding")),
          entry("link.field", Set.of("LinkAttribute", "LinkValues", "ValueType")),
          entry("link.owner", Set.of("AccessibleTags", "Handover")),
          entry(
              "link.redirect",
              Set.of(
                  "CodeResolver",
                  "Explainer",
                  "InactiveReason",
                  "RedirectContext",
                  "Redirector",
                  "RobotsTxt")),
          entry("link.rule", Set.of("Condition", "Explanation", "Rule", "Rules")),
          entry(
              "link.url",
              Set.of(
                  "BasePath",
                  "BaseUrl",
                  "ForwardedQuery",
                  "HostListReader",
                  "HostSet",
                  "LinkReference",
                  "PathSuffix",
                  "PercentEncoding",
                  "UrlTemplate",
                  "ReadableUrl",
                  "RequestUrl",
                  "TargetHost",
                  "UrlParts",
                  "UrlPolicy",
                  "WebUrl")),
          entry("outbound.check", Set.of("LinkCheckFiles", "LinkChecker")),
          entry("outbound.geoip", Set.of("GeoIpSource", "GeoIpUpdater")),
          entry("outbound.oidc", Set.of("OidcOptions", "SignInFlow", "SingleSignOn")),
          entry("outbound.webhook", Set.of("OutboundWebhookSender")),
          entry("outbound.page", Set.of("IconService", "TitleFetcher")),
          entry("store.cassandra.access", Set.of("SharedAccess", "SharedChallenges")),
          entry("store.cassandra.click", Set.of("SharedClicks", "SharedSalts")),
          entry("store.cassandra.durability", Set.of("Durability")),
          entry("store.cassandra.session", Set.of("ClusterAddress", "ClusterException")),
          entry("store.clicks.block", Set.of("DaySum")),
          entry("store.clicks.details", Set.of("ClickDetails")),
          entry(
              "store.embedded.copy",
              Set.of(
                  "BackupComparison",
                  "BackupReader",
                  "Repair",
                  "SegmentDump",
                  "StoreBackup",
                  "StoreStandby",
                  "Verification")),
          entry("store.embedded.maintenance", Set.of("Retention")),
          entry("transfer.click", Set.of("ClickWriter")),
          entry("transfer.export", Set.of("ExportFormat", "ExportTask")),
          entry("transfer.file", Set.of("ImportFormat")),
          entry("transfer.remote", Set.of("RemoteInstance", "RemoteProduct")),
          entry(
              "transfer.row",
              Set.of("ClickReport", "FormulaGuard", "Report", "RowReport", "TransferException")));

  private static final Pattern COMPONENT = Pattern.compile("gotourl\\.(store\\.\\w+|\\w+)(\\..*)?");

  @Test
  void componentsUseOnlyEachOthersPublicTypes() {
    Set<String> entered = new TreeSet<>();
    for (JavaClass user : CLASSES) {
      for (Dependency use : user.getDirectDependenciesFromSelf()) {
        JavaClass used = use.getTargetClass().getBaseComponentType();
        if (isInside(used) && !component(user).equals(component(used)) && !isPublicType(used)) {
          entered.add(user.getName() + " uses " + used.getName());
        }
      }
    }
    assertThat(entered).isEmpty();
  }

  /** Returns whether the type is in a subpackage of its component. */
  private static boolean isInside(JavaClass used) {
    Matcher place = COMPONENT.matcher(used.getPackageName());
    return place.matches() && place.group(2) != null;
  }

  private static String component(JavaClass any) {
    Matcher place = COMPONENT.matcher(any.getPackageName());
    return place.matches() ? place.group(1) : any.getPackageName();
  }

  private static boolean isPublicType(JavaClass used) {
    String relative = used.getPackageName().substring("gotourl.".length());
    String outermost =
        used.getName().substring(used.getPackageName().length() + 1).split("\\$", 2)[0];
    return PUBLIC_TYPES.getOrDefault(relative, Set.of()).contains(outermost);
  }

  @Test
  void packagesAreSmallAndClassNamesAreUnique() {
    Map<String, Long> files =
        CLASSES.stream()
            .filter(JavaClass::isTopLevelClass)
            .collect(groupingBy(JavaClass::getPackageName, counting()));
    assertThat(files.values()).allMatch(count -> count <= MAX_FILES);
    Map<String, Long> names =
        CLASSES.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(type -> !type.getSimpleName().equals("package-info"))
            .collect(groupingBy(JavaClass::getSimpleName, counting()));
    assertThat(names).allSatisfy((name, count) -> assertThat(count).as(name).isEqualTo(1));
  }

  @Test
  void packagesFormNoCycle() {
    slices().matching("gotourl.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void eachLibraryStaysInItsPackages() {
    stays("io.netty..", "gotourl.http..");
    stays("com.ibm.icu..", "gotourl.link..");
    stays(
        "tools.jackson..",
        "gotourl.transfer..",
        "gotourl.http..",
        "gotourl.cli..",
        "gotourl.accesslog..",
        "gotourl.console..",
        "gotourl.webauthn",
        "gotourl.json..");
    stays("io.prometheus..", "gotourl.metrics..");
    stays("com.maxmind..", "gotourl.visitor..");
    stays("io.nayuki..", "gotourl.qr..");
    stays("de.siegmar..", "gotourl.transfer..");
    stays("org.snakeyaml..", "gotourl.transfer.structured");
    stays("org.tomlj..", "gotourl.transfer.structured");
    stays("org.shredzone..", "gotourl.acme..");
    stays("org.apache.hc..", "gotourl.outbound");
    stays("org.bouncycastle.crypto..", "gotourl.access");
    stays("com.webauthn4j..", "gotourl.webauthn");
    stays("com.nimbusds..", "gotourl.outbound.oidc");
    stays("net.minidev..", "gotourl.outbound.oidc");
    stays("org.jsoup..", "gotourl.outbound.page");
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "gotourl.journal..", "gotourl.store..", "gotourl.parquet..", "gotourl.memory..")
        .and()
        .doNotHaveSimpleName("LinuxThread")
        .and()
        .doNotHaveSimpleName("UnixDatagram")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.lang.foreign..")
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

  @Test
  void theApiDoesNotDependOnTheTransport() {
    noClasses()
        .that()
        .resideInAPackage("gotourl.http.api..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "gotourl.http",
            "gotourl.http.connection..",
            "gotourl.http.handler..",
            "gotourl.http.http1..",
            "gotourl.http.http2..",
            "gotourl.http.message..",
            "gotourl.http.proxy..",
            "gotourl.http.tls..",
            "io.netty..")
        .check(CLASSES);
  }

  private static void stays(String thirdParty, String... packages) {
    noClasses()
        .that()
        .resideOutsideOfPackages(packages)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(thirdParty)
        .check(CLASSES);
  }
}
