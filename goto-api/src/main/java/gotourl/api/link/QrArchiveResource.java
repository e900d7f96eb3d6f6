package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.QrParameter.Options;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Privilege;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.OptionParameter;
import gotourl.api.message.StreamingApiRequest;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.memory.SpooledOutput;
import gotourl.qr.ImageFormat;
import gotourl.qr.QrArchive;
import gotourl.qr.QrArchive.Entry;
import gotourl.qr.QrOption;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Serves {@code qr.zip}, which has the QR codes of many links in one style. */
final class QrArchiveResource {

  private static final RequestField FORMAT = new OptionParameter(QrOption.FORMAT);
  private static final RequestField TITLES = new OptionParameter(QrOption.TITLES);

  static final List<RequestField> PARAMETERS =
      Stream.of(List.of(FORMAT), QrParameter.ALL, List.of(TITLES))
          .<RequestField>flatMap(List::stream)
          .toList();

  private final QueryPool pool = QueryPool.forQrArchives("goto-qr-zip-");

  /** Admins have their own threads, so other callers' archives do not slow theirs down. */
  private final QueryPool adminPool = QueryPool.forQrArchives("goto-qr-zip-admin-");

  /** Two archives keep their decoded logo between turns. Any others decode it in every turn. */
  private final Semaphore keptLogos = new Semaphore(2);

  private final SelectedLinks selected;
  private final ShortUrls urls;

  QrArchiveResource(SelectedLinks selected, ShortUrls urls) {
    this.selected = selected;
    this.urls = urls;
  }

  void write(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    FieldErrors faults = new FieldErrors();
    Map<RequestField, String> texts = RequestField.texts(call, PARAMETERS, faults);
    Optional<ImageFormat> format = ImageFormat.ofExtension(texts.getOrDefault(FORMAT, "png"));
    if (format.isEmpty()) {
      faults.add(FieldError.shape(FORMAT.label(), "must be png or svg"));
    }
    boolean hasTitles = RequestField.flag(texts, TITLES, faults);
    Options options = QrParameter.parse(texts, faults);
    QrArchiveInput input = selected.read(stream, QrArchiveInput.JSON, new QrArchiveInput());
    List<Entry> entries = find(call.access(), input.links, hasTitles);
    try (var drawing =
        new QrArchiveDrawing(
            entries, format.orElseThrow(), hasTitles, options, input.logo, keptLogos)) {
      // An invalid logo or size fails in the first turn, before the response begins.
      OutputStream out = null;
      while (!drawing.isComplete()) {
        try (SpooledOutput part = new SpooledOutput()) {
          drawing.takeTurn(call.privilege() == Privilege.ADMIN ? adminPool : pool, call, part);
          out = out == null ? stream.begin(head()) : out;
          part.writeTo(out);
          out.flush();
        }
      }
    }
  }

  private static ApiResponse head() {
    return ApiResponse.download(QrArchive.CONTENT_TYPE, "qr-codes.zip");
  }

  private List<Entry> find(CallerAccess access, List<LinkName> names, boolean hasTitles)
      throws ApiException {
    Set<Entry> entries = new LinkedHashSet<>();
    SelectedLinks.findEach(
        access,
        names,
        link -> entries.add(entry(link.key(), hasTitles ? title(access, link) : "")));
    return List.copyOf(entries);
  }

  /** An alias has the title of its link, provided that the caller can see that link. */
  private static String title(CallerAccess access, Link link) {
    return access.links().linkOf(link).metadata().title();
  }

  private Entry entry(LinkKey key, String title) {
    String host = urls.isInDefaultDomain(key) ? urls.base().host() : urls.domainName(key);
    return new Entry(host, key.code(), urls.shortUrl(key), title);
  }
}
