package gotourl.transfer.model;

import gotourl.click.Click;
import gotourl.click.Orphan;
import java.util.Optional;

/**
 * A click that identifies its link by domain and code, because link numbers differ between servers.
 *
 * @param domain empty for the default domain
 * @param code empty if the visit matched no link
 * @param orphan the kind of visit, if it matched no link
 * @param click the remaining data; its link number is ignored
 * @param isPastVisit whether the link's visit total in the source includes this click
 */
public record SourceClick(
    String domain, String code, Optional<Orphan> orphan, Click click, boolean isPastVisit) {}
