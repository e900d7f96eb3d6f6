package gotourl.cli.compare;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.data.ImportCommand;
import gotourl.cli.data.ImportCommandOptions;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlParts;
import gotourl.outbound.AddressPolicy;
import gotourl.outbound.OutboundClient;
import gotourl.server.SystemTrustStore;
import gotourl.text.Plural;
import gotourl.transfer.ImportOption;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportTask;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.TransferException;
import gotourl.transfer.remote.RemoteInstance;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** {@code goto compare [FILE]}: checks that Goto answers published URLs as the old service does. */
public final class CompareCommand implements Command {
  private static final CommandOption OLD =
      new CommandOption(
          "old",
          "URL",
          "the old service, such as https://go.example: the scheme and port of all short URLs, and the host and base path of those that have none");
  private static final CommandOption CONNECT_TO =
      new CommandOption(
          "connect-to",
          "HOST[:PORT]",
          "send all requests to this server, whatever DNS says about their host");
  private static final CommandOption DOMAIN =
      new CommandOption(
          "domain",
          "HOST",
          "without FILE, the domain whose links to compare (default: the one that serves -old)");
  private static final CommandOption RATE =
      new CommandOption("rate", "COUNT", "requests per second to the old service (default: 4)");
  private static final CommandOption SAMPLE =
      new CommandOption("sample", "COUNT", "compare only this many links, chosen at random");
  private static final CommandOption TOP =
      new CommandOption("top", "COUNT", "compare only this many links, the most clicked first");
  private static final CommandOption FIXES =
      new CommandOption(
          "fixes", "FILE", "write the differences that an import can fix to this file");
  private static final CommandOption FROM_GOTO =
      CommandOption.flag("from-goto", "confirm that the old service is another Goto server");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "compare [FILE]",
        Setting.Use.CLIENT,
        "Checks that Goto redirects like the service that it replaces.",
        "Requests each short URL from the old service, and compares the status and destination with"
            + " what Goto would answer on that host. FILE is anything that \"goto import\" reads."
            + " Imported links that FILE lacks are compared too."
            + " Without FILE, Goto's own links are compared on the host in -old.",
        "The old service may count these requests as visits. Goto counts none, and links with a"
            + " visit limit are not requested. See docs/start/migrate.md.",
        RemoteCommand.SERVER_HELP,
        "Exit codes: 0 no differences, 1 differences, undecided URLs, no redirect at all or failure, 2 invalid command"
            + " line, 3 a server is unreachable or busy.");
  }

  @Override
  public List<CommandOption> options() {
    Stream<CommandOption> reading =
        Stream.of(
                ImportOption.FROM,
                ImportOption.CHARSET,
                ImportOption.ZONE,
                ImportOption.COLUMNS,
                ImportOption.DATES,
                ImportOption.INACTIVE,
                ImportOption.SITE,
                ImportOption.EXPIRY)
            .map(CommandOption::of);
    return Stream.concat(
            Stream.of(
                OLD, CONNECT_TO, DOMAIN, RATE, SAMPLE, TOP, FIXES, FROM_GOTO, ResultPrinter.JSON),
            reading)
        .toList();
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    Optional<RequestUrl> old = url(input, OLD, "", "a URL such as https://go.example");
    double rate = number(input, RATE, "(?=.*[1-9])\\d{1,6}(\\.\\d{1,3})?", "4");
    int sample = (int) number(input, SAMPLE, "[1-9]\\d{0,8}", "1");
    int top = (int) number(input, TOP, "[1-9]\\d{0,8}", "1");
    require(!input.isEmpty() || old.isPresent(), "\"goto compare\" requires FILE or -old URL");
    require(
        input.isEmpty() || !input.has(DOMAIN),
        "-domain cannot be used with FILE, because the host of each URL selects its domain");
    require(!input.has(SAMPLE) || !input.has(TOP), "-sample cannot be used with -top");
    require(
        !input.last(FIXES).orElse("").equals("-"),
        "-fixes needs a file, because the results go to standard output");
    require(
        input.isEmpty() || !input.last(FIXES).orElse("").equals(input.first()),
        "-fixes must not overwrite FILE");
    ImportOptions reading = ImportCommandOptions.options(input);
    ServerAccess access = new ServerLocator(configuration).find();
    try (OutboundClient client = client(input);
        ServerClient server = new ServerClient(access)) {
      ApiClient api = ApiClient.of(server);
      access.warn(terminal);
      PublishedUrls urls =
          new PublishedUrls(
              old,
              RequestUrl.parse(input.at(0)).filter(_ -> ImportCommandOptions.isUrl(input)),
              input.isEmpty());
      LinkRows rows =
          input.isEmpty()
              ? LinkRows.ofDomain(
                  api,
                  input
                      .last(DOMAIN)
                      .orElse(Simulation.of(api, List.of(old.orElseThrow())).getFirst().domain()),
                  "",
                  _ -> true)
              : visitor -> read(configuration, input, terminal, reading, api, urls, visitor);
      boolean isRepeatable = !input.at(0).equals("-") && !ImportCommandOptions.isUrl(input);
      boolean isSelection = input.has(SAMPLE) || input.has(TOP);
      if (isSelection) {
        rows =
            input.has(TOP)
                ? rows.select(top, SourceLink::visits)
                : rows.select(sample, _ -> ThreadLocalRandom.current().nextLong());
        isRepeatable = true;
      }
      OldService service = new OldService(client, rate, input.isOn(FROM_GOTO));
      Comparison comparison = new Comparison(api, service, urls, !input.isEmpty() && !isSelection);
      long count = isRepeatable ? comparison.count(rows) : Progress.UNKNOWN;
      terminal.printError(
          "Comparing %s at up to %s requests per second. The old service may count them as visits."
              .formatted(
                  count < 0 ? "URLs" : Plural.of(count, "URL"), input.last(RATE).orElse("4")));
      return new CompareReport(ResultPrinter.of(terminal, input), input.last(FIXES))
          .run(comparison, rows, count);
    }
  }

  private static void read(
      Configuration configuration,
      CommandInput input,
      Terminal terminal,
      ImportOptions options,
      ApiClient api,
      PublishedUrls urls,
      LinkRows.Visitor visitor)
      throws CommandException {
    String name = input.first();
    try {
      if (ImportCommandOptions.isUrl(input)) {
        urls.noteExpiryDates();
        RemoteInstance instance = ImportCommand.instance(configuration, input);
        if (instance.product() == RemoteInstance.RemoteProduct.SHLINK) {
          urls.noteVisitLimits();
        }
        read(instance.open(false, Thread::sleep), visitor);
        return;
      }
      try (InputStream in = ImportCommand.open(name, terminal);
          SourceFile file = SourceFile.of(in)) {
        if (!file.isEmpty()) {
          OwnUrls own = ownUrls(api);
          ImportFormat format = ImportTask.format(file, name, options, own);
          if (format == ImportFormat.GOTO || format == ImportFormat.OUR_CSV) {
            urls.noteExpiryDates();
            urls.noteVisitLimits();
          }
          read(
              file.source(format, options.textOptions(own)),
              row -> {
                // In the other formats, only a date shows that the file has a column for them.
                if (LinkRows.linkOf(row)
                    .flatMap(link -> link.settings().validUntil())
                    .isPresent()) {
                  urls.noteExpiryDates();
                }
                visitor.visit(withSite(row, options));
              });
        }
      }
    } catch (TransferException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException("reading " + name + " failed: " + e.getMessage(), e);
    }
  }

  /** Asks for the server's hosts, so that a file is read as its import was. */
  private static OwnUrls ownUrls(ApiClient api) throws CommandException {
    List<String> hosts = new ArrayList<>();
    Optional<HttpReply> session = api.find("session", 403, 404);
    if (session.isPresent()) {
      hosts.add(UrlParts.split(JsonTree.text(session.get().object(), "baseUrl")).host());
    }
    Optional<HttpReply> domains = api.find("domains", 403, 404);
    if (domains.isPresent()) {
      domains.get().list("domains").forEach(domain -> hosts.add(JsonTree.text(domain, "name")));
    }
    return new OwnUrls(hosts, api.basePath());
  }

  private static Row withSite(Row row, ImportOptions options) {
    return switch (row) {
      case Row.Read read -> new Row.Read(read.position(), options.site().resolve(read.link()));
      case Row.Unreadable refused ->
          refused.link().map(link -> refused.about(options.site().resolve(link))).orElse(refused);
      default -> row;
    };
  }

  private static void read(Source source, LinkRows.Visitor visitor)
      throws IOException, CommandException {
    try (source) {
      for (Row row = source.next(); row != null; row = source.next()) {
        visitor.visit(row);
      }
    }
  }

  private static OutboundClient client(CommandInput input) throws CommandException {
    Optional<RequestUrl> to =
        url(
            input,
            CONNECT_TO,
            "http://",
            "a host or IP address with an optional port, such as 192.0.2.7:8443");
    // Each name is resolved once, so that a DNS change cannot send the rest of a run to Goto.
    Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();
    OutboundClient.Resolver once =
        host -> {
          if (!known.containsKey(host)) {
            known.put(host, OutboundClient.Resolver.SYSTEM.resolve(host));
          }
          return known.getOrDefault(host, List.of());
        };
    OutboundClient client =
        new OutboundClient(
            AddressPolicy.ANYWHERE, once, SystemTrustStore.ofSystem(), "Goto (goto compare)");
    if (to.isPresent()) {
      boolean hasPort = input.last(CONNECT_TO).orElseThrow().matches(".*:\\d+");
      return client.connectingTo(to.get().host(), hasPort ? to.get().port() : 0);
    }
    return client.throughSystemProxy(/* checksNames= */ false);
  }

  private static Optional<RequestUrl> url(
      CommandInput input, CommandOption option, String scheme, String expected)
      throws CommandException {
    String forbidden = scheme.isEmpty() ? ".*[?#@].*" : ".*[?#@/].*";
    Optional<RequestUrl> url =
        input
            .last(option)
            .filter(text -> !text.matches(forbidden))
            .flatMap(text -> RequestUrl.parse(scheme + text));
    require(
        url.isPresent() == input.has(option),
        "-%s: \"%s\" must be %s".formatted(option.name(), input.last(option).orElse(""), expected));
    return url;
  }

  private static double number(
      CommandInput input, CommandOption option, String syntax, String otherwise)
      throws CommandException {
    String text = input.last(option).orElse(otherwise);
    require(
        text.matches(syntax),
        "-%s: \"%s\" must be a positive number".formatted(option.name(), text));
    return Double.parseDouble(text);
  }

  private static void require(boolean isValid, String message) throws CommandException {
    if (!isValid) {
      throw CommandException.usageError(message);
    }
  }
}
