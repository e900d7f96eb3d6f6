package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.ShortUrls;
import gotourl.qr.PngImage;
import gotourl.qr.QrCode;
import gotourl.qr.QrCode.ErrorCorrection;
import gotourl.qr.QrLogo;
import gotourl.qr.QrOption;
import gotourl.qr.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code goto qr LINK}: draws a QR code of a link's short URL, on the terminal or in a file. */
public final class QrCommand extends RemoteCommand {

  /** The block characters needed to draw a QR code on a terminal. */
  private static final String BLOCKS = "█▀▄";

  private static final CommandOption SVG =
      new CommandOption("svg", "FILE", "write the QR code to this file as SVG");
  private static final CommandOption PNG =
      new CommandOption("png", "FILE", "write the QR code to this file as PNG");
  private static final CommandOption ZIP =
      new CommandOption("zip", "FILE", "write the QR codes of up to 1,000 links to this ZIP file");
  private static final CommandOption LOGO =
      new CommandOption("logo", "FILE", "draw this PNG file (up to 64 KiB) in the centre");
  private static final CommandOption LIGHT =
      CommandOption.flag("light", "draw for a terminal with a light background");

  private static CommandOption format() {
    return CommandOption.of(QrOption.FORMAT);
  }

  private static CommandOption titles() {
    return CommandOption.of(QrOption.TITLES);
  }

  /** Returns the options that style an image, starting with its dimensions. */
  private static List<CommandOption> styles() {
    List<String> first = List.of(QrOption.SIZE.flag(), QrOption.DPI.flag());
    return QrOption.ALL.stream()
        .map(CommandOption::of)
        .filter(style -> !style.isSwitch())
        .sorted(Comparator.comparing(style -> !first.contains(style.name())))
        .toList();
  }

  @Override
  public CommandInfo info() {
    return clientInfo(
        "qr LINK",
        "Shows a link's QR code or saves it to a file.",
        LinkResolver.HELP,
        "With -zip, LINK can be - to read one link per line from standard input, such as the output of \"goto list -urls\".");
  }

  @Override
  public List<CommandOption> ownOptions() {
    CommandOption track = CommandOption.of(QrOption.TRACK);
    return Stream.concat(
            Stream.of(SVG, PNG, ZIP, format(), titles(), LOGO, track, LIGHT), styles().stream())
        .toList();
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, List<String>> parameters = input.query(styles());
    boolean isTracked = input.isOn(CommandOption.of(QrOption.TRACK));
    if (isTracked) {
      parameters.put(QrOption.TRACK.parameter(), List.of("true"));
    }
    Optional<String> logoFile = input.last(LOGO);
    byte[] logo = logoFile.isEmpty() ? null : readLogo(CommandInput.path(logoFile.get()));
    if (input.has(ZIP)) {
      if (input.has(SVG) || input.has(PNG)) {
        throw CommandException.usageError("-zip cannot be used with -svg or -png; use -format");
      }
      parameters.putAll(input.query(List.of(format())));
      if (input.isOn(titles())) {
        parameters.put(QrOption.TITLES.parameter(), List.of("true"));
      }
      new QrArchiveDownload(api, results)
          .run(input.first(), parameters, logo, input.last(ZIP).get());
      return;
    }
    if (input.has(format())) {
      throw CommandException.usageError("-format requires -zip");
    }
    if (input.isOn(titles())) {
      throw CommandException.usageError("-titles requires -zip");
    }
    LinkPath link = LinkResolver.resolve(api, input.first());
    boolean toFile = false;
    for (CommandOption file : List.of(SVG, PNG)) {
      if (input.has(file)) {
        toFile = true;
        Path path = CommandInput.path(input.last(file).get());
        String image = link.path("/qr." + file.name(), parameters);
        write(logo == null ? api.get(image) : api.post(image, PngImage.CONTENT_TYPE, logo), path);
        results.print(Map.of("file", path.toString()), "written to " + path);
      }
    }
    if (!toFile) {
      requireNoStyle(input);
      TerminalText.Background ground =
          input.isOn(LIGHT) ? TerminalText.Background.LIGHT : TerminalText.Background.DARK;
      if (!results.json() && !results.terminal().canShow(BLOCKS)) {
        throw new CommandException(
            "this terminal's character set cannot display a QR code; use -svg or -png to "
                + "write a file");
      }
      results.print(
          api.get(link.path()),
          reply -> {
            String url = JsonTree.text(reply.object(), "shortUrl");
            return draw(isTracked ? ShortUrls.tracked(url) : url, ground);
          });
    }
  }

  private static void requireNoStyle(CommandInput input) throws CommandException {
    for (CommandOption style : Stream.concat(Stream.of(LOGO), styles().stream()).toList()) {
      if (input.has(style)) {
        throw CommandException.usageError("-" + style.name() + " requires -svg or -png");
      }
    }
  }

  private static byte[] readLogo(Path path) throws CommandException {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] logo = in.readNBytes(QrLogo.MAX_FILE_BYTES + 1);
      if (logo.length > QrLogo.MAX_FILE_BYTES) {
        throw new CommandException(
            path + " is larger than 64 KiB; scale the logo down, for example to 512 pixels");
      }
      return logo;
    } catch (NoSuchFileException e) {
      throw new CommandException(path + " does not exist", e);
    } catch (IOException e) {
      throw new CommandException(path + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static List<String> draw(String shortUrl, TerminalText.Background ground)
      throws CommandException {
    QrCode code =
        QrCode.of(shortUrl, ErrorCorrection.LOW)
            .orElseThrow(
                () -> new CommandException("the URL is too long for a QR code: " + shortUrl));
    return Stream.concat(TerminalText.draw(code, ground).stream(), Stream.of(shortUrl)).toList();
  }

  private static void write(HttpReply picture, Path path) throws CommandException {
    try {
      Files.write(path, picture.body());
    } catch (IOException e) {
      throw new CommandException(path + " cannot be written: " + e.getMessage(), e);
    }
  }
}
