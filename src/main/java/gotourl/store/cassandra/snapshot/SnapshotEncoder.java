package gotourl.store.cassandra.snapshot;

import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.url.UrlTemplate;
import gotourl.store.cassandra.snapshot.RedirectSnapshot.SavedLink;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes a {@link RedirectSnapshot} in the order in which {@link SnapshotDecoder} reads it. */
final class SnapshotEncoder {

  private interface ItemWriter<T> {
    void write(T item) throws IOException;
  }

  private final DataOutputStream out;

  SnapshotEncoder(DataOutputStream out) {
    this.out = out;
  }

  void snapshot(RedirectSnapshot snapshot) throws IOException {
    text(snapshot.shareSalt());
    out.writeLong(snapshot.domainsRevision());
    list(snapshot.domains(), this::domain);
    list(
        new TreeMap<>(snapshot.certificates()).entrySet(),
        file -> {
          text(file.getKey());
          text(file.getValue());
        });
    list(snapshot.links(), this::link);
  }

  private void domain(NamedDomain domain) throws IOException {
    out.writeInt(domain.number());
    out.writeBoolean(domain.domain().foldsCase());
    text(domain.name());
    Fallbacks fallbacks = domain.fallbacks();
    optional(fallbacks.base(), this::text);
    optional(fallbacks.unknown(), this::text);
    optional(fallbacks.expired(), this::text);
    out.writeBoolean(fallbacks.expiredIsGone());
    DomainOptions options = domain.options();
    optional(options.unknownTemplate().map(UrlTemplate::text), this::text);
    out.writeBoolean(options.ignoresSeparators());
    out.writeBoolean(options.isPrivate());
    optional(options.file(AppLinkFile.APPLE), this::text);
    optional(options.file(AppLinkFile.ANDROID), this::text);
  }

  private void link(SavedLink saved) throws IOException {
    Link link = saved.link();
    out.writeLong(link.number());
    out.writeInt(link.version());
    out.writeInt(link.key().domain());
    text(link.key().code());
    text(link.target());
    settings(link.settings());
    metadata(link.metadata());
    out.writeInt(link.author());
    time(link.created());
    time(link.changed());
    list(new TreeSet<>(saved.tags()), out::writeInt);
  }

  private void settings(LinkSettings settings) throws IOException {
    out.writeBoolean(settings.enabled());
    out.writeBoolean(settings.trashed());
    optional(settings.validSince(), this::time);
    optional(settings.validUntil(), this::time);
    out.writeBoolean(settings.forwardsQuery());
    out.writeInt(settings.redirectStatus());
    out.writeInt(settings.cacheSeconds());
    out.writeBoolean(settings.crawlable());
    out.writeInt(settings.maxVisits());
    optional(settings.password().map(PasswordHash::text), this::text);
    list(settings.rules().texts(), this::rule);
    text(settings.preview().title());
    text(settings.preview().description());
    text(settings.preview().image());
    text(settings.extraPath().label());
    optional(settings.template().map(UrlTemplate::text), this::text);
    out.writeBoolean(settings.isPrivate());
    out.writeBoolean(settings.isWithheldForDomain());
    optional(settings.movedTo(), this::text);
  }

  private void rule(RuleText rule) throws IOException {
    text(rule.target());
    list(
        rule.conditions(),
        condition -> {
          text(condition.type());
          optional(Optional.ofNullable(condition.name()), this::text);
          optional(Optional.ofNullable(condition.value()), this::text);
        });
  }

  private void metadata(LinkMetadata metadata) throws IOException {
    text(metadata.title());
    text(metadata.note());
    out.writeLong(metadata.importedVisits());
    list(metadata.previousCodes(), this::text);
    list(metadata.aliases(), this::text);
    text(metadata.owner().text());
  }

  private void time(Instant time) throws IOException {
    out.writeLong(time.toEpochMilli());
  }

  private void text(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private <T> void optional(Optional<T> value, ItemWriter<T> writer) throws IOException {
    list(value.stream().toList(), writer);
  }

  private <T> void list(Collection<T> items, ItemWriter<T> writer) throws IOException {
    out.writeInt(items.size());
    for (T item : items) {
      writer.write(item);
    }
  }
}
