package gotourl.transfer.model;

/**
 * What a source says about a link's owner and visibility, beyond the values that can be stored.
 *
 * @param ownerName an owner that is neither {@code user:ID} nor {@code group:NAME}, which the
 *     import looks up as an email address; empty if there is none
 * @param isExplicitlyPublic whether the source states that the link is not private
 */
public record SourceAccess(String ownerName, boolean isExplicitlyPublic) {

  public static final SourceAccess UNSTATED = new SourceAccess("", false);

  public SourceAccess withOwnerName(String other) {
    return new SourceAccess(other, isExplicitlyPublic);
  }

  /** Records the value that the source gives for {@code private}. */
  public SourceAccess withPrivate(boolean isPrivate) {
    return new SourceAccess(ownerName, !isPrivate);
  }
}
