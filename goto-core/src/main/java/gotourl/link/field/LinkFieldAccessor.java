package gotourl.link.field;

import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.SocialPreview;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the component of {@link LinkSettings} or {@link LinkMetadata} that stores a
 * {@link LinkField}.
 *
 * @param isSimple whether the values have the class that {@link ValueType.Kind} lists
 * @param <R> the record
 * @param <V> the type of the component
 */
record LinkFieldAccessor<R, V>(
    R defaults, Function<R, V> getter, BiFunction<R, V, R> setter, boolean isSimple) {

  static <V> LinkFieldAccessor<LinkSettings, V> setting(
      Function<LinkSettings, V> getter, BiFunction<LinkSettings, V, LinkSettings> setter) {
    return new LinkFieldAccessor<>(LinkSettings.NONE, getter, setter, true);
  }

  static LinkFieldAccessor<LinkSettings, String> preview(
      Function<SocialPreview, String> getter,
      BiFunction<SocialPreview, String, SocialPreview> setter) {
    return setting(
        settings -> getter.apply(settings.preview()),
        (settings, text) -> settings.withPreview(setter.apply(settings.preview(), text)));
  }

  static <V> LinkFieldAccessor<LinkMetadata, V> metadata(
      Function<LinkMetadata, V> getter, BiFunction<LinkMetadata, V, LinkMetadata> setter) {
    return new LinkFieldAccessor<>(LinkMetadata.EMPTY, getter, setter, true);
  }

  /** Returns the accessor for a value with a class of its own, which each format must convert. */
  LinkFieldAccessor<R, V> custom() {
    return new LinkFieldAccessor<>(defaults, getter, setter, false);
  }

  /** Returns the field's value, or null if the value is empty or below the type's minimum. */
  @SuppressWarnings("unchecked") // The class of defaults is R, and it selects the record.
  @Nullable Object get(LinkSettings settings, LinkMetadata metadata, ValueType type) {
    Object stored = getter.apply((R) (defaults instanceof LinkSettings ? settings : metadata));
    // A pattern switch takes several times as long, and imports read every field of every link.
    if (stored instanceof Optional<?> optional) {
      return optional.orElse(null);
    }
    if (stored instanceof Number number) {
      return number.longValue() < type.min() ? null : number.longValue();
    }
    return "".equals(stored) ? null : stored;
  }

  /**
   * Returns a copy of the record with this value (null means the default). Returns the record
   * unchanged if the attribute belongs to the other record type.
   */
  @SuppressWarnings("unchecked") // The check proves that T is R. The value is converted to V.
  <T> T set(T record, @Nullable Object value) {
    if (!defaults.getClass().isInstance(record)) {
      return record;
    }
    Object unset = getter.apply(defaults);
    Object stored = value == null ? unset : value;
    if (value != null && unset instanceof Optional) {
      stored = Optional.of(value);
    } else if (value instanceof Long number && unset instanceof Integer) {
      stored = Math.toIntExact(number);
    }
    return stored.equals(getter.apply((R) record))
        ? record
        : (T) setter.apply((R) record, (V) stored);
  }
}
