package gotourl.link.url;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.HostListReader.Faulty;
import gotourl.link.url.HostListReader.Lines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostListReaderTest {

  @Test
  void aLineIsAHostACommentOrEmpty() throws IOException {
    HostSet hosts =
        hosts("\uFEFF# bad ones\r\n\nevil.example # since May\r\n  \tEVIL.example.\n#\nzip");
    assertThat(hosts.size()).isEqualTo(2);
    assertThat(hosts.covers("http://www.evil.example/")).isTrue();
    assertThat(hosts.covers("http://photos.zip/")).isTrue();
  }

  @Test
  void aHostsFileListsItsNamesButNeitherItsAddressesNorThisMachine() throws IOException {
    HostSet hosts =
        hosts(
            """
            127.0.0.1 localhost localhost.localdomain local
            255.255.255.255 broadcasthost
            fe80::1%lo0 localhost
            0.0.0.0 0.0.0.0
            0.0.0.0 com.
            127.0.0.1\tone.example # malware
            ::  two.example three.example
            four.example
            """);
    assertThat(hosts.size()).isEqualTo(4);
    assertThat(List.of("one", "two", "three", "four"))
        .allMatch(name -> hosts.covers("https://" + name + ".example/"));
  }

  @Test
  void invalidNamesInAHostsFileAreSkippedAndReported() throws IOException {
    var read =
        (HostListReader.Read)
            read("# feed\r\n0.0.0.0 a..example ok.example\r\n0.0.0.0 *.b.example");
    assertThat(read.hosts().size()).isEqualTo(1);
    assertThat(read.invalidCount()).isEqualTo(2);
    assertThat(read.invalid())
        .contains(new Faulty(2, "The host name has a misplaced dot. The entry is \"a..example\"."));
  }

  @Test
  void aNameWithSeparatorsOrQuotesIsReported() throws IOException {
    for (String line :
        List.of("a.example,b.example", "a.example;", "\"a.example\"", "0.0.0.0 'a.example'")) {
      assertThat(((HostListReader.Read) read(line)).invalid())
          .map(Faulty::reason)
          .as(line)
          .singleElement()
          .satisfies(reason -> assertThat(reason).contains("a.example", "one host per line"));
    }
  }

  @Test
  void aSemicolonStartsACommentInAHostsFile() throws IOException {
    assertThat(hosts("0.0.0.0 a.example ; reported by b.example").size()).isEqualTo(1);
  }

  @Test
  void filesWithAByteOrderMarkCanBeConcatenated() throws IOException {
    assertThat(hosts("\uFEFFa.example\n\uFEFF# mine\r\nb.example\r\n").size()).isEqualTo(2);
  }

  @Test
  void aCarriageReturnEndsAComment() throws IOException {
    assertThat(hosts("# bad ones\revil.example\r").covers("https://evil.example/")).isTrue();
  }

  @Test
  void anEmptyListBlocksNothing() throws IOException {
    assertThat(hosts("").isEmpty()).isTrue();
    assertThat(hosts("# nobody\n\n").isEmpty()).isTrue();
  }

  @Test
  void hostNamesAreNormalizedLikeThoseOfTargets() throws IOException {
    HostSet hosts =
        hosts("BÜCHER.example\nｅｖｉｌ。example\n0x7f.1\n2001:DB8::0:1\n[::2]\ne%76il2.example");
    assertThat(hosts.covers("https://xn--bcher-kva.example/")).isTrue();
    assertThat(hosts.covers("https://evil.example/")).isTrue();
    assertThat(hosts.covers("http://127.0.0.1/")).isTrue();
    assertThat(hosts.covers("http://[2001:db8::1]/")).isTrue();
    assertThat(hosts.covers("http://[::2]/")).isTrue();
    assertThat(hosts.covers("http://evil2.example/")).isTrue();
  }

  @Test
  void anInvalidLineIsReportedWithTheReason() throws IOException {
    for (String line :
        new String[] {
          "http://evil.example/",
          "evil.example:80",
          "evil.example/path",
          "evil.example other.example",
          "*.evil.example",
          ".evil.example",
          "evil..example",
          ".",
          "user@evil.example",
          "1.2.3.4.5",
          "[::1",
          "xn--a.é",
          "a".repeat(5_000)
        }) {
      Lines lines = read("good.example\n\n" + line + "\nevil.example\n");
      assertThat(lines).as(line).isInstanceOf(Faulty.class);
      Faulty faulty = (Faulty) lines;
      assertThat(faulty.line()).as(line).isEqualTo(3);
      assertThat(faulty.reason()).as(line).matches("[A-Z].{10,}\\.");
    }
  }

  private static HostSet hosts(String text) throws IOException {
    return switch (read(text)) {
      case HostListReader.Read read -> read.hosts();
      case Faulty faulty -> throw new AssertionError(faulty);
    };
  }

  private static Lines read(String text) throws IOException {
    return HostListReader.read(new ByteArrayInputStream(text.getBytes(UTF_8)), false);
  }
}
