package gotourl.api.click;

/** Why a cluster's report can differ from a count of the selected links' clicks. */
enum Estimate {
  AGGREGATES("aggregates"),
  ADDED_LINKS("added-links"),
  DELETED_LINKS("deleted-links");

  static final String DESCRIPTION =
      """
      Why a cluster's counts may be inexact. "aggregates" keep clicks that were deleted later, count \
      whole UTC hours, and use the tags and domain that a link had when it was clicked. \
      "added-links" can lack links that joined the selection after their clicks. "deleted-links" \
      lacks permanently deleted links. Later versions may add reasons.\
      """;

  private final String apiName;

  Estimate(String apiName) {
    this.apiName = apiName;
  }

  String apiName() {
    return apiName;
  }
}
