package gotourl.store.cassandra.snapshot;

import gotourl.link.ExtraPath;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.Key;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import gotourl.store.cassandra.snapshot.RedirectSnapshot.SavedLink;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads what {@link SnapshotEncoder} has written. The caller must have verified the checksum. */
final class SnapshotDecoder {

  private interface ItemReader<T> {
    T read() throws IOException;
  }

  private final DataInputStream in;

  SnapshotDecoder(DataInputStream in) {
    this.in = in;
  }

  RedirectSnapshot snapshot() throws IOException {
    return new RedirectSnapshot(
        text(),
        in.readLong(),
        list(this::domain),
        list(() -> Map.entry(text(), text())).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        list(this::link));
  }

  private NamedDomain domain() throws IOException {
    return new NamedDomain(
        new DomainKey(in.readInt(), in.readBoolean()),
        text(),
        new Fallbacks(
            optional(this::text), optional(this::text), optional(this::text), in.readBoolean()),
        DomainOptions.NONE
            .withUnknownTemplate(optional(this::text).map(UrlTemplate::new))
            .withIgnoresSeparators(in.readBoolean())
            .withPrivate(in.readBoolean())
            .withFile(AppLinkFile.APPLE, optional(this::text))
            .withFile(AppLinkFile.ANDROID, optional(this::text)));
  }

  private SavedLink link() throws IOException {
    Link link =
        new Link(
            in.readLong(),
            in.readInt(),
            Key.ofStored(new DomainKey(in.readInt(), false), text()),
            new LinkContent(text(), settings(), metadata(), in.readInt()),
            time(),
            time());
    return new SavedLink(link, Set.copyOf(list(in::readInt)));
  }

  private LinkSettings settings() throws IOException {
    LinkSettings settings =
        new LinkSettings(
            in.readBoolean(),
            in.readBoolean(),
            optional(this::time),
            optional(this::time),
            in.readBoolean(),
            in.readInt(),
            in.readInt(),
            in.readBoolean(),
            in.readInt(),
            optional(this::text).map(PasswordHash::new),
            rules(),
            new SocialPreview(text(), text(), text()),
            ExtraPath.of(text()),
            optional(this::text).map(UrlTemplate::new),
            in.readBoolean(),
            in.readBoolean(),
            optional(this::text));
    return settings.equals(LinkSettings.NONE) ? LinkSettings.NONE : settings;
  }

  private Rules rules() throws IOException {
    List<RuleText> texts = list(() -> new RuleText(text(), list(this::condition)));
    if (texts.isEmpty()) {
      return Rules.NONE;
    }
    if (Rules.read(texts) instanceof Rules.Valid(Rules rules)) {
      return rules;
    }
    throw new IOException("it contains redirect rules from a newer version of Goto");
  }

  private ConditionText condition() throws IOException {
    return new ConditionText(
        text(), optional(this::text).orElse(null), optional(this::text).orElse(null));
  }

  private LinkMetadata metadata() throws IOException {
    return new LinkMetadata(
        text(),
        text(),
        Tags.NONE,
        in.readLong(),
        list(this::text),
        list(this::text),
        Owner.of(text()));
  }

  private Instant time() throws IOException {
    return Instant.ofEpochMilli(in.readLong());
  }

  private String text() throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  private <T> Optional<T> optional(ItemReader<T> reader) throws IOException {
    return list(reader).stream().findFirst();
  }

  private <T> List<T> list(ItemReader<T> reader) throws IOException {
    List<T> items = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      items.add(reader.read());
    }
    return items;
  }
}
