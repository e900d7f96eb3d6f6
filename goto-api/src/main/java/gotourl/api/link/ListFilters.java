package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.RequestField;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import gotourl.transfer.Jobs;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/** Reads the filters of the link list, for other routes that select links in the same way. */
public record ListFilters(ShortUrls urls, Jobs jobs) {

  private static final EnumSet<ListParameter> NOT_FILTERS =
      EnumSet.of(
          ListParameter.LIMIT,
          ListParameter.CURSOR,
          ListParameter.ORDER,
          ListParameter.DAYS,
          ListParameter.ZONE,
          ListParameter.TOTAL,
          ListParameter.FIELDS);

  public static final List<RequestField> PARAMETERS =
      List.copyOf(EnumSet.complementOf(NOT_FILTERS));

  /** The filters and the cursor, which keeps the position that generated clients rely on. */
  public static final List<RequestField> WITH_CURSOR =
      PARAMETERS.stream()
          .flatMap(each ->
              each == ListParameter.JOB ? Stream.of(ListParameter.CURSOR, each) : Stream.of(each))
          .toList();

  /** Returns the filter and the position in the order "newest". */
  public ListRequest read(RoutedCall call) throws ApiException {
    return ListQuery.read(call, urls, jobs).request();
  }
}
