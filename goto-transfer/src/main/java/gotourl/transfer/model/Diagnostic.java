package gotourl.transfer.model;

import gotourl.memory.Footprint;
import java.util.List;
import java.util.Locale;

/**
 * The machine-readable form of a message in an import report, so that clients can translate the
 * message or act on it.
 *
 * @param values the parts of the source that the message refers to, as described for each code
 * @param isHeading whether the message is about a skipped row that has no URL, and so is no link
 */
public record Diagnostic(Code code, List<String> values, boolean isHeading) {

  /** The diagnostic of a rare message, which has no code of its own. */
  public static final Diagnostic NONE = Code.NONE.of();

  private static final int MAX_VALUES = 20;

  /** The names appear in the API and in job files, so they must never change. */
  public enum Code {
    NONE,

    // Reasons for rejecting a row.
    /** The value is the target, if the row has one. */
    MISSING_CODE,
    /** The value is the target, whose generated code a different row has got. */
    REPEATED_URL,
    MISSING_URL,
    INVALID_CODE,
    /** The value is the URL. */
    INVALID_URL,
    /** The value is the tag. */
    INVALID_TAG,
    /** The value is the content of the cell. */
    INVALID_VALUE,
    /** The value is the limit for the title or note. */
    TEXT_TOO_LONG,
    DATE_ORDER,
    EXTRA_CELLS,
    PASSWORD_MISSING,
    RULES_MISSING,
    INACTIVE,
    /** The value is the number of clicks whose link or domain does not exist. */
    UNKNOWN_LINK,
    /** The value is the target, which needs a site. */
    RELATIVE_URL,
    /** The value is the rule's source. */
    UNSUPPORTED_PATTERN,
    /** The value is the rule's target. */
    UNSUPPORTED_TEMPLATE,
    /** The value is the directive, flag or variable. */
    UNSUPPORTED_RULE,
    /** The value is the rule's source, which has a query string or fragment. */
    SOURCE_QUERY,
    /** The value is the rule's source, which is the home page or the whole site. */
    ROOT_RULE,
    /** The value is the condition. */
    CONDITIONAL_RULE,
    /** The value is the status or directive. */
    NOT_A_REDIRECT,

    /** The value is the column that contradicts the row's short URL. */
    MISMATCHED_ROW,
    /** The link that a row of a sheet was exported from does not exist. */
    MISSING_LINK,

    // Conflicts.
    /** The values are the fields in which a new row of a sheet differs from an existing link. */
    EXISTING_LINK,
    /** The value is the target of the existing link. There is no value for skipped clicks. */
    CODE_TAKEN,
    /** The value is the position of the earlier row, if that row has got the code. */
    DUPLICATE_CODE,
    /** An update or a sheet skips a link or alias that a user has deleted. */
    DELETED_LINK,
    /** The value is the new short code. */
    RENAMED,
    /** The values are each changed field with its old and new value. The API lists them instead. */
    CHANGED_FIELDS,

    // Warnings.
    /** The values are the row's other short URLs or codes, which are not imported. */
    SECOND_CODE,
    /** The value is another code of the row, which cannot be an alias. */
    SEPARATE_LINK,
    /** The values are the names of the columns or fields. */
    IGNORED_COLUMNS,
    /** The value is the content of the cell. */
    IGNORED_VALUE,
    /** The values are a UTM parameter and its cell, which contradicts the target. */
    UTM_CONFLICT,
    /** The value is the tag. */
    IGNORED_TAG,
    /** The value is the first cell of the row. */
    IGNORED_ROW,
    /** The values are keys of a map whose links have other codes. */
    IGNORED_KEYS,
    /** The values are owners that are not the email address of any user. */
    UNKNOWN_OWNERS,
    DISABLED_RULE,
    /** The link adds a path before the query or fragment, where the source added it at the end. */
    PATH_BEFORE_QUERY,
    /** The link keeps slashes in a path where the source encoded them. */
    SLASHES_KEPT,
    /** The values are the first short code that drops a trailing slash, and its target. */
    TRAILING_SLASH,
    /** The value is the name of the only sheet that was read. */
    IGNORED_SHEETS,
    /** The value is the length to which the title or note was truncated. */
    TEXT_TRUNCATED,
    FILE_TRUNCATED,
    /** The file is one page of a longer list. The value is the field that shows this. */
    PARTIAL_LIST,
    GENERATED_CODES,
    /** The value is the name of a column that was chosen as the target because of its values. */
    TARGET_COLUMN,
    /** The value is text that a dry run has read in the given charset. */
    CHARSET_SAMPLE,
    /** The value is the short code of a link that may have been saved. */
    OUTCOME_UNKNOWN,
    /** The value is the short code for which several rules became one link. */
    COMBINED_RULES,
    /** Like {@link #COMBINED_RULES}, but the rules differed in status or query forwarding. */
    COMBINED_SETTINGS,
    /** The values are the short code and the target that it got for requests without a path. */
    DERIVED_URL,
    /** The values are the short code and the shorter one whose rule used to match first. */
    HIDDEN_RULE,
    /** The value is the rule's source, which matched more requests than the link does. */
    NARROWED_RULE,
    /** The value looks like a wildcard or placeholder, but was imported as text. */
    LITERAL_PATTERN,
    DEFAULT_STATUS,
    /** The values are the names of the directives. */
    IGNORED_DIRECTIVES,
    /** The value is the first time without a time zone. */
    ASSUMED_UTC,
    /** The values are the short code and the restrictions that its link loses. */
    MORE_PUBLIC,
    /** The values are the short code and the row's restrictions that its link does not get. */
    STAYS_PUBLIC,
    /** The value is the short code of a link that is public in an outdated row. */
    STAYS_PRIVATE,
    /** The values are the short code of a link edited since the export, and fields that stay. */
    OUTDATED_ROW,
    /** The values are the short code and the aliases that its row omits. */
    ALIAS_KEPT,
    /** The values are the short code, a field changed only in Goto, its value, and the file's. */
    KEPT_VALUE,
    /** Like {@link #KEPT_VALUE}, but the file has changed the field too. */
    EDIT_CONFLICT,
    /** Like {@link #KEPT_VALUE}, but the cell may be a spreadsheet's spelling of the value. */
    RESPELLED_CELL,
    /** Like {@link #KEPT_VALUE}, but a sheet cannot make this change. */
    IGNORED_EDIT,
    /** The values are the short code and an edited column that shows the link's history. */
    READ_ONLY_CELL,
    /** The value is the short code of a link in the trash, which its row does not mention. */
    IN_TRASH,
    /** The value is the name of a domain that is private only in the source. */
    DOMAIN_STAYS_PUBLIC,
    /** The values are the short code of a recreated link and the ID of its share. */
    SHARED_AGAIN,
    /** The value is the email address or name of an admin whom the import adds. */
    ADMIN_ADDED,
    /** The values are a new API key's name, its scopes, and its user, who may be empty. */
    KEY_ADDED,
    /** The value is the name of a domain that the import creates. */
    DOMAIN_ADDED,
    /** The value is a host without a domain, whose links go into the default domain. */
    UNKNOWN_HOST,
    /** The values are a host and the provider that it belongs to. */
    PROVIDER_HOST,
    /** The values are a host and the domain that its links go into, which does not serve it. */
    OTHER_DOMAIN,
    /** The value is a new domain, on whose host the default domain's links stop working. */
    HIDES_DEFAULT_LINKS,
    /** The value is a new www domain, on whose host its parent domain's links stop working. */
    HIDES_PARENT_LINKS,
    /** The values are the short code and the domain of a link that hides a default link. */
    HIDES_DEFAULT_LINK,
    /** The values are the short code and the domain of a link that hides another spelling. */
    HIDES_SIMILAR_CODE,
    /** The values are the short code and the domain of a link that hides a forwarded path. */
    HIDES_FORWARDED_PATH,
    /** The value is a domain that serves the default domain's links only in the source. */
    LACKS_DEFAULT_LINKS,

    /** The values are an ignored field that could change a redirect, and its number of links. */
    IGNORED_SETTING,
    /** The values are ignored fields that are true for some links, and might restrict them. */
    IGNORED_FLAGS,
    /** The value is a target or an option that a link did not get. Only older reports have it. */
    DROPPED_RULE,
    /**
     * The values are the status in the source and the server's default, which links get instead.
     */
    CHANGED_STATUS,
    /** The value is the name of a column whose values do not fit the field that it is read as. */
    DOUBTFUL_COLUMN,
    /** The file's header or format was recognized, but it has no links. */
    NO_LINKS,
    /** The values are hosts in the source for which no links are imported. */
    IGNORED_HOSTS,
    /** The value is the source of a rule whose requests another rule answered first. */
    OVERRIDDEN_RULE,
    /** The values are the short code and the fields that have changed in the source and here. */
    UPDATE_CONFLICT,
    /** The value is the short code of a link that is not updated for this reason. */
    OTHER_CREATION_TIME,
    /** The values are the number of imported links that an update lacks, and the first few. */
    NOT_IN_SOURCE,

    /** The values are the short code and the restrictions that end its link before the row's. */
    ENDS_EARLIER,
    /** The value is text among short URLs that is read as a short code. */
    BARE_CODE,
    /** The values are the row's short code and the changed link's short code. */
    OTHER_SPELLING,
    /**
     * The values are an import option, its value, and the source and target that a row has with it.
     */
    POSSIBLE_READING,
    NEEDS_COUNTRIES,
    NEEDS_CITIES,
    /** An ambiguous table could also be a {@code _redirects} file. */
    POSSIBLE_REDIRECTS_FILE,
    SEVERAL_PLACES,

    // Reasons why a file cannot be imported.
    UNSUPPORTED_FILE,
    UNKNOWN_COLUMNS,
    /** Goto's CSV export cannot replace links without {@code shortUrl} and {@code exportedAs}. */
    INCOMPLETE_SHEET,
    /** An update cannot take this server's CSV export for another service's. */
    OWN_SHEET,
    /** In an SQL dump, it rejects only a row. */
    UNKNOWN_CHARSET,
    /** In a report, the value is the date. */
    AMBIGUOUS_DATE,
    AMBIGUOUS_COLUMNS;

    public Diagnostic of(String... values) {
      return new Diagnostic(this, List.of(values));
    }

    /** Returns whether a warning only informs. Every other warning is serious. */
    public boolean isRemark() {
      return switch (this) {
        case IGNORED_COLUMNS,
            IGNORED_TAG,
            TEXT_TRUNCATED,
            CHARSET_SAMPLE,
            DISABLED_RULE,
            TRAILING_SLASH,
            COMBINED_RULES,
            DERIVED_URL,
            DEFAULT_STATUS,
            IGNORED_DIRECTIVES,
            ASSUMED_UTC,
            POSSIBLE_REDIRECTS_FILE,
            DOMAIN_ADDED,
            UNKNOWN_HOST ->
            true;
        default -> false;
      };
    }

    /** Returns whether a warning is about the whole file, so that its position does not matter. */
    public boolean isAboutFile() {
      return switch (this) {
        case IGNORED_COLUMNS,
            IGNORED_SETTING,
            IGNORED_FLAGS,
            NEEDS_COUNTRIES,
            NEEDS_CITIES,
            IGNORED_SHEETS,
            IGNORED_KEYS,
            IGNORED_DIRECTIVES,
            IGNORED_HOSTS,
            UNKNOWN_OWNERS,
            PARTIAL_LIST,
            NOT_IN_SOURCE,
            NO_LINKS,
            GENERATED_CODES,
            TARGET_COLUMN,
            DOUBTFUL_COLUMN,
            POSSIBLE_READING,
            POSSIBLE_REDIRECTS_FILE,
            DEFAULT_STATUS,
            CHANGED_STATUS,
            TRAILING_SLASH,
            ASSUMED_UTC,
            DOMAIN_ADDED,
            DOMAIN_STAYS_PUBLIC,
            ADMIN_ADDED,
            KEY_ADDED,
            UNKNOWN_HOST,
            PROVIDER_HOST,
            OTHER_DOMAIN,
            HIDES_DEFAULT_LINKS,
            HIDES_PARENT_LINKS,
            LACKS_DEFAULT_LINKS ->
            true;
        default -> false;
      };
    }

    /** Returns the name in the API, such as {@code second-code}. It is empty for {@link #NONE}. */
    public String word() {
      return this == NONE ? "" : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Limits the number and length of the values, because they come from the source. The option of a
   * reading comes from the user, who must be able to pass it back. Changed values are valid, and
   * may differ only at their ends.
   */
  public Diagnostic {
    values =
        switch (code) {
          case POSSIBLE_READING, CHANGED_FIELDS, KEPT_VALUE, EDIT_CONFLICT -> List.copyOf(values);
          default -> values.stream().limit(MAX_VALUES).map(QuotedText::shortened).toList();
        };
  }

  public Diagnostic(Code code, List<String> values) {
    this(code, values, false);
  }

  public int footprint() {
    return Footprint.of(values);
  }
}
