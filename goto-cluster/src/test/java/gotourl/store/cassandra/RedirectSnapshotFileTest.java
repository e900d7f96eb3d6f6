package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.cassandra.RedirectSnapshot.SavedLink;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleDomains;
import gotourl.support.SampleLinkFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedirectSnapshotFileTest {

  @TempDir Path directory;

  private static RedirectSnapshot snapshot(int count) {
    Random random = new Random(1);
    DomainKey other = new DomainKey(3, false);
    List<SavedLink> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      LinkContent content =
          i == 1
              ? SampleLinkFields.withAll()
              : RandomLinkContent.stored(random, "https://example.com/" + i);
      links.add(
          new SavedLink(
              new Link(
                  i,
                  1 + i % 3,
                  LinkKey.ofStored(other, "code" + i),
                  content.withMetadata(content.metadata().withTags(Tags.NONE)),
                  Instant.ofEpochMilli(i),
                  Instant.ofEpochMilli(2L * i)),
              Set.of(i, i + 7)));
    }
    Fallbacks fallbacks =
        new Fallbacks(Optional.of("https://a/"), Optional.empty(), Optional.of("https://c/"), true);
    return new RedirectSnapshot(
        "00".repeat(16),
        5,
        List.of(
            NamedDomain.ofDefault(DomainKey.ofDefault(true)),
            new NamedDomain(
                other,
                "b.example",
                fallbacks,
                SampleDomains.ALL_OPTIONS.withFile(AppLinkFile.APPLE, Optional.of("{}")))),
        Map.of("b.example.pem", "certificate and key"),
        links);
  }

  @Test
  void everyFieldSurvives() throws Exception {
    RedirectSnapshotFile file = new RedirectSnapshotFile(directory);
    assertThat(file.read()).isEmpty();

    file.write(snapshot(1));
    file.write(snapshot(200));

    assertThat(file.read()).contains(snapshot(200));
  }

  @Test
  void damageAndTruncationAreDetected() throws Exception {
    RedirectSnapshotFile file = new RedirectSnapshotFile(directory);
    file.write(snapshot(0));
    Path path = directory.resolve(RedirectSnapshotFile.NAME);
    byte[] intact = Files.readAllBytes(path);

    for (int at = 0; at < intact.length; at++) {
      byte[] flipped = intact.clone();
      flipped[at] ^= 1;
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, at))) {
        Files.write(path, damaged);
        assertThatThrownBy(file::read).isInstanceOf(IOException.class).hasMessage("it is damaged");
      }
    }
  }
}
