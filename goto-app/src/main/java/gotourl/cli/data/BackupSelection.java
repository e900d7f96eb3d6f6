package gotourl.cli.data;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.access.StoredCredential;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import gotourl.store.embedded.BackupReader;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportTask;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The links of a backup to restore, as selected on the command line. */
final class BackupSelection {

  static final CommandOption FROM =
      new CommandOption(
          "from",
          "DIR",
          "restore links from this backup, created by goto backup, or from this replica");

  private static final CommandOption DOMAIN =
      new CommandOption(
          "domain",
          "HOST",
          "with -from: restore all links on this domain; use DEFAULT for the default domain");

  private static final CommandOption TAG =
      new CommandOption(
          "tag", "TAG", "with -from: restore all links that had this tag. Can be repeated");

  static final CommandOption ALL =
      CommandOption.flag("all", "with -from: restore all links in the backup");

  /** Options that require {@link #FROM}. */
  static final List<CommandOption> OPTIONS = List.of(DOMAIN, TAG, ALL);

  private final String backup;
  private final CommandInput input;
  private final Configuration configuration;
  private boolean isInTrash;

  BackupSelection(String backup, CommandInput input, Configuration configuration)
      throws CommandException {
    this.backup = backup;
    this.input = input;
    this.configuration = configuration;
    boolean isSome = input.has(DOMAIN) || input.has(TAG);
    if (isAll() && (isSome || !input.isEmpty())) {
      throw CommandException.usageError("-all cannot be combined with LINK, -domain or -tag");
    }
    if (!isAll() && !isSome && input.isEmpty()) {
      throw CommandException.usageError(
          "specify what to restore from " + backup + ": LINK, -domain HOST, -tag TAG or -all");
    }
    if (!input.isEmpty() && input.has(TAG)) {
      throw CommandException.usageError("specify either LINK or -tag, not both");
    }
    if (!input.at(1).isEmpty()) {
      throw CommandException.usageError(
          "VERSION cannot be combined with -from, which restores the latest version in the backup");
    }
  }

  boolean isAll() throws CommandException {
    return input.isOn(ALL);
  }

  boolean isOfOneLink() {
    return !input.isEmpty();
  }

  /**
   * Returns whether the selected link is in the backup's trash. The result is only valid after
   * {@link #write} has been called.
   */
  boolean isInTrash() {
    return isInTrash;
  }

  /** Returns the base URL of the LINK argument, or empty if it is missing or only a short code. */
  Optional<BaseUrl> site(BasePath basePath) {
    return isOfOneLink() ? LinkReference.parse(input.first(), basePath).site() : Optional.empty();
  }

  /**
   * Writes the selected links to a file for importing.
   *
   * @param directory the backup's files
   * @param base the base URL of the default domain
   * @param isSecretWanted selects the API keys to include
   */
  void write(
      Path directory,
      Path file,
      BaseUrl base,
      Path tempDirectory,
      Predicate<StoredCredential> isSecretWanted)
      throws CommandException {
    try (EmbeddedStore store = BackupReader.open(directory, tempDirectory);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      UrlPolicy policy = new UrlPolicy(configuration.policy());
      Transfer transfer = new Transfer(store, store.credentials(), policy, base);
      if (isOfOneLink()) {
        LinkWithCodes link = LinkWithCodes.of(link(store, base), awaiting(store::find));
        transfer.exporting(LinkFilter.ALL).forRestore(out, link, isSecretWanted);
        isInTrash = link.link().settings().trashed();
        return;
      }
      ExportTask exporting = transfer.exporting(filter(store.domains().current(), base));
      exporting.forRestore(out, isAll(), isSecretWanted);
      if (exporting.links() == 0 && !isAll()) {
        throw new CommandException(backup + " contains no matching links");
      }
    } catch (OpenException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException("reading " + backup + " failed: " + e.getMessage(), e);
    }
  }

  private Link link(LinkStore store, BaseUrl base) throws CommandException {
    DomainList domains = store.domains().current();
    LinkPath named = LinkResolver.resolve(domains, base, input.first());
    Optional<String> host = input.last(DOMAIN).or(named::domain);
    NamedDomain domain = host.isPresent() ? domain(domains, base, host.get()) : domains.ofDefault();
    Optional<Link> link =
        switch (LinkKey.parse(domain.domain(), named.code())) {
          case LinkKey.Valid(LinkKey key) -> await(store.find(key));
          case LinkKey.Invalid _ -> Optional.empty();
        };
    return link.orElseThrow(
        () -> new CommandException(backup + " does not contain the link " + input.first()));
  }

  private LinkFilter filter(DomainList domains, BaseUrl base) throws CommandException {
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    Optional<String> host = input.last(DOMAIN);
    if (host.isPresent()) {
      conditions.add(new LinkFilter.OfDomain(domain(domains, base, host.get()).number()));
    }
    Set<TagName> tags = new HashSet<>();
    for (String name : input.all(TAG.name())) {
      switch (TagName.parse(name)) {
        case TagName.Valid(TagName tag) -> tags.add(tag);
        case TagName.Invalid(TagName.Fault fault) ->
            throw CommandException.usageError("-tag: \"" + name + "\" " + fault.message());
      }
    }
    if (!tags.isEmpty()) {
      conditions.add(new LinkFilter.Tagged(tags, false));
    }
    return new LinkFilter(conditions);
  }

  private NamedDomain domain(DomainList domains, BaseUrl base, String host)
      throws CommandException {
    return domains
        .find(host, base)
        .orElseThrow(() -> new CommandException(backup + " does not contain the domain " + host));
  }
}
