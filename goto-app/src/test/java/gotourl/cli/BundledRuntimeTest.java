package gotourl.cli;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.GotoProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ResolvedModule;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.time.Month;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a Java runtime with only the modules in {@code packaging/modules}, which is what the
 * packages ship, has everything that Goto needs. The other tests run on a full JDK and would not
 * notice a missing module.
 */
@Tag("process")
class BundledRuntimeTest {

  /** Modules that the jar refers to but does not need. */
  private static final Set<String> OPTIONAL_MODULES =
      Set.of(
          "java.desktop", // JavaBeans support in Jackson and Typesafe Config
          "java.security.jgss", // Kerberos in the full client of Apache HttpClient
          "java.sql", // JDBC types in Jackson and Gson
          "jdk.jfr"); // Netty's Flight Recorder events

  @Test
  void hasTheSameCharsetsCryptographyTimeZonesAndEnglishNames() throws Exception {
    Set<String> bundled = probe(modules().stream().collect(joining(",", "--limit-modules=", "")));
    Set<String> missing = probe("--add-modules=ALL-DEFAULT");
    assertThat(missing).contains("charset windows-1255", "country DE Germany");
    missing.removeAll(bundled);
    assertThat(missing).isEmpty();
  }

  @Test
  @Tag("package")
  void hasEveryModuleThatTheJarNeeds() throws IOException {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    String jar = System.getProperty("goto.jar");
    // The test passes -v, because jdeps takes minutes for this jar with the shorter -summary
    // output.
    int status =
        ToolProvider.findFirst("jdeps")
            .orElseThrow()
            .run(writer, writer, "--multi-release", "25", "--ignore-missing-deps", "-v", jar);
    assertThat(status).isZero();
    Set<String> bundled =
        Configuration.empty()
            .resolve(ModuleFinder.ofSystem(), ModuleFinder.of(), modules())
            .modules()
            .stream()
            .map(ResolvedModule::name)
            .collect(toSet());
    Stream<String> used =
        output
            .toString()
            .lines()
            .map(line -> line.substring(line.lastIndexOf(' ') + 1))
            .filter(name -> name.startsWith("java.") || name.startsWith("jdk."))
            .distinct();
    assertThat(used.filter(name -> !bundled.contains(name)))
        .containsExactlyInAnyOrderElementsOf(OPTIONAL_MODULES);
  }

  private static List<String> modules() throws IOException {
    return Files.readAllLines(Path.of("packaging/modules")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" ", 2)[0])
        .toList();
  }

  /** Starts a JVM with this option, and returns the features that {@code Probe} finds in it. */
  private static Set<String> probe(String option) throws Exception {
    Path classes = Path.of(Probe.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dstdout.encoding=UTF-8",
            option,
            "-cp",
            classes.toString(),
            Probe.class.getName());
    try (GotoProcess process = GotoProcess.of(java)) {
      assertThat(process.exitCode()).as("%s", process.err().all()).isZero();
      return new HashSet<>(process.out().all());
    }
  }

  /**
   * Prints the JVM's features that are looked up by name at run time, such as character sets. jdeps
   * cannot detect a dependency on them.
   */
  static final class Probe {

    /** The providers for Kerberos, SASL, XML signatures, smart cards and hardware tokens. */
    private static final Set<String> UNUSED_PROVIDERS =
        Set.of("SunJGSS", "JdkSASL", "XMLDSig", "SunPCSC", "SunPKCS11");

    private Probe() {}

    public static void main(String[] args) throws GeneralSecurityException {
      print("charset", Charset.availableCharsets().keySet().stream());
      print("zone", ZoneId.getAvailableZoneIds().stream());
      for (Provider provider : Security.getProviders()) {
        if (!UNUSED_PROVIDERS.contains(provider.getName())) {
          provider.getServices().forEach(s -> print(s.getType(), Stream.of(s.getAlgorithm())));
        }
      }
      SSLParameters tls = SSLContext.getDefault().getSupportedSSLParameters();
      print("protocol", Stream.of(tls.getProtocols()));
      print("cipher", Stream.of(tls.getCipherSuites()));
      print(
          "group",
          Stream.of(SSLContext.getDefault().createSSLEngine().getSSLParameters().getNamedGroups()));
      // Only the English names of countries and languages are compared. Goto never asks Java for
      // names in another language, so the bundled runtime has no other locale data.
      Locale english = Locale.ENGLISH;
      print(
          "country",
          Stream.of(Locale.getISOCountries())
              .map(code -> code + " " + Locale.of("", code).getDisplayCountry(english)));
      print(
          "language",
          Stream.of(Locale.getISOLanguages())
              .map(code -> code + " " + Locale.of(code).getDisplayLanguage(english)));
      for (TextStyle style : TextStyle.values()) {
        print(
            "month", Stream.of(Month.values()).map(month -> month.getDisplayName(style, english)));
      }
    }

    private static void print(String kind, Stream<String> names) {
      names.forEach(name -> System.out.println(kind + " " + name));
    }
  }
}
