package gotourl.transfer.click;

import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.Orphan;
import gotourl.json.Timestamp;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.Row.SourceClick;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The columns of a click file, in order. Their names match the API. */
public enum ClickFileColumn {
  TIME("time", Kind.TEXT),
  SHORT_CODE("shortCode", Kind.TEXT),
  DOMAIN("domain", Kind.TEXT),
  ORPHAN("orphan", Kind.TEXT),
  TARGET("target", Kind.NUMBER),
  BOT("bot", Kind.FLAG),
  REFERRER("referrer", Kind.TEXT),
  REFERRER_PAGE("referrerPage", Kind.TEXT),
  COUNTRY("country", Kind.TEXT),
  LANGUAGE("language", Kind.TEXT),
  BROWSER("browser", Kind.TEXT),
  SYSTEM("system", Kind.TEXT),
  DEVICE("device", Kind.TEXT),
  VISITOR("visitor", Kind.NUMBER),
  RULE("rule", Kind.TEXT),
  UTM_SOURCE("utmSource", Kind.TEXT),
  UTM_MEDIUM("utmMedium", Kind.TEXT),
  UTM_CAMPAIGN("utmCampaign", Kind.TEXT),
  QR("qr", Kind.FLAG),
  REGION("region", Kind.TEXT),
  CITY("city", Kind.TEXT),
  PATH("path", Kind.TEXT),
  FIRST("first", Kind.TEXT);

  /** The name of a further column, which belongs to the click's link. */
  static final String EXTERNAL_ID = LinkField.EXTERNAL_ID.label();

  /** The value of {@link #FIRST} for a visitor's first click of the day on this link. */
  static final String FIRST_ON_LINK = "link";

  /** The value of {@link #FIRST} for a visitor's first click of the day on any link. */
  static final String FIRST_TODAY = "day";

  /** The type of the column's values in JSON. */
  enum Kind {
    TEXT,
    NUMBER,
    FLAG
  }

  private static final Map<String, ClickFileColumn> BY_LABEL =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(ClickFileColumn::label, Function.identity()));

  private final String label;
  private final Kind kind;

  ClickFileColumn(String label, Kind kind) {
    this.label = label;
    this.kind = kind;
  }

  public String label() {
    return label;
  }

  Kind kind() {
    return kind;
  }

  public static Optional<ClickFileColumn> named(String label) {
    return Optional.ofNullable(BY_LABEL.get(label));
  }

  /**
   * Returns the label that a CSV heading such as {@code utm_source} or {@code Short Code} stands
   * for. Any other heading is returned unchanged.
   */
  public static String labelOf(String heading) {
    String letters = heading.replaceAll("[ _-]", "");
    return BY_LABEL.keySet().stream().filter(letters::equalsIgnoreCase).findAny().orElse(heading);
  }

  /** Returns whether the API derives this field from the others, so that an import ignores it. */
  public static boolean isDerived(String label) {
    return label.equals(ReportColumns.LOCAL_TIME)
        || label.equals(EXTERNAL_ID)
        || Dimension.fromApiName(label).filter(Dimension::isDerived).isPresent();
  }

  /**
   * Returns whether a file with these column names contains clicks rather than links. A {@code
   * target} column alone is not enough to tell, because link files have one too.
   */
  public static boolean isClickHeader(List<String> labels) {
    boolean isNamed = labels.contains(SHORT_CODE.label) || labels.contains(ORPHAN.label);
    boolean isOther =
        labels.contains(TARGET.label)
            || !labels.stream().allMatch(label -> BY_LABEL.containsKey(label) || isDerived(label));
    return isNamed && labels.contains(TIME.label) && (labels.contains(BOT.label) || !isOther);
  }

  /** Returns the click's value for this column, or an empty string if it is missing or 0. */
  String value(SourceClick named) {
    Click click = named.click();
    return switch (this) {
      case TIME -> Timestamp.of(click.time());
      case SHORT_CODE -> named.code();
      case DOMAIN -> named.domain();
      case ORPHAN -> named.orphan().map(Orphan::apiName).orElse("");
      case TARGET -> unlessZero(click.target());
      case BOT -> String.valueOf(click.isBot());
      case REFERRER -> click.referrer();
      case REFERRER_PAGE -> click.referrerPage();
      case COUNTRY -> click.country();
      case LANGUAGE -> click.language();
      case BROWSER -> click.browser();
      case SYSTEM -> click.system();
      case DEVICE -> click.device();
      case VISITOR -> unlessZero(click.visitor());
      case RULE -> click.rule();
      case UTM_SOURCE -> click.campaign().source();
      case UTM_MEDIUM -> click.campaign().medium();
      case UTM_CAMPAIGN -> click.campaign().name();
      case QR -> click.isQr() ? "true" : "";
      case REGION -> click.region();
      case CITY -> click.city();
      case PATH -> click.path();
      case FIRST ->
          switch (click.first()) {
            case NO -> "";
            case ON_LINK -> FIRST_ON_LINK;
            case TODAY -> FIRST_TODAY;
          };
    };
  }

  private static String unlessZero(int unsigned) {
    return unsigned == 0 ? "" : Integer.toUnsignedString(unsigned);
  }
}
