package gotourl.link.service;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Blocking;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Derives the keys that keep the rows of a bulk change or an import in order.
 *
 * <p>A row that gives a link an external ID also takes the codes of the link that has the ID now.
 * It therefore keeps its place among all rows that might free that ID, and those rows need not know
 * which ID their link has.
 */
public final class RowKeys {

  private RowKeys() {}

  /**
   * Returns the keys of the row that is added to {@code rows} next.
   *
   * @param codes the codes that the row writes
   * @param id the external ID that the row gives its link
   * @param spelling returns the same key for all codes that may conflict
   */
  public static BatchRunner.Keys of(
      LinkStore store,
      BatchRunner rows,
      List<LinkKey> codes,
      Optional<ExternalId> id,
      UnaryOperator<LinkKey> spelling) {
    List<Object> known = new ArrayList<>(codes.size() + 1);
    codes.forEach(code -> known.add(spelling.apply(code)));
    if (id.isEmpty()) {
      return new BatchRunner.Keys(known);
    }
    known.add(id.get());
    rows.finishRowsWith(id.get()); // From now on, no earlier row gives the ID to another link.
    Supplier<List<LinkKey>> holderCodes =
        () -> read(store.find(id.get())).stream().flatMap(Link::allKeys).map(spelling).toList();
    return new BatchRunner.Keys(known, Blocking.startIf(!store.isLocal(), holderCodes));
  }

  /** Ignores an outage, which the row's own write reports. */
  static Optional<Link> read(CompletionStage<Optional<Link>> lookup) {
    try {
      return Blocking.await(lookup);
    } catch (UnreachableException e) {
      return Optional.empty();
    }
  }
}
