package gotourl.cli.apply;

import gotourl.cli.apply.LineErrors.Place;
import gotourl.cli.apply.LinkListFile.Entry;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.json.JsonTree;
import gotourl.link.field.LinkField;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A row for the server to merge. */
sealed interface PlanRow {

  /**
   * Takes a code or the external ID from a link, because the file gives it to another one.
   *
   * @param released an alias or previous code, or empty for the ID
   */
  record Release(Stored link, Optional<FullCode> released, Place place) implements PlanRow {}

  record Update(Stored link, WantedLink wanted) implements PlanRow {}

  record Create(WantedLink wanted) implements PlanRow {}

  /** Names a link that the file lacks. */
  record Unlisted(Stored link) implements PlanRow {}

  /** Returns the code that the link has now, or that a new one gets. */
  default FullCode code() {
    return switch (this) {
      case Release(Stored link, _, _) -> link.code();
      case Update(Stored link, _) -> link.code();
      case Create(WantedLink wanted) -> wanted.code();
      case Unlisted(Stored link) -> link.code();
    };
  }

  default String json() {
    String link = "\"link\":" + JsonTree.write(code().reference());
    String members =
        switch (this) {
          case Release(Stored holder, Optional<FullCode> released, _) ->
              link
                  + released
                      .map(code -> ",\"releaseCodes\":" + JsonTree.write(List.of(code.reference())))
                      .orElse(",\"releaseExternalId\":" + JsonTree.write(holder.externalId()));
          case Update(_, WantedLink wanted) -> link + ",\"entry\":" + wanted.entry().text();
          case Create(WantedLink wanted) -> "\"entry\":" + wanted.entry().text();
          case Unlisted _ -> link;
        };
    return "{" + members + "}";
  }

  /** Returns the place of a field, which may be a path such as {@code rules[0].longUrl}. */
  default Place place(String path) {
    Optional<LinkField> field = LinkListFile.field(path.split("[.\\[]", 2)[0]);
    Function<Entry, Place> inEntry = entry -> field.map(entry::place).orElse(entry.start());
    return switch (this) {
      case Release release -> release.place();
      case Update(_, WantedLink wanted) -> inEntry.apply(wanted.entry());
      case Create(WantedLink wanted) -> inEntry.apply(wanted.entry());
      case Unlisted _ -> Place.NONE;
    };
  }
}
